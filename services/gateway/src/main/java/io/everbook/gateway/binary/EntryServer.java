package io.everbook.gateway.binary;

import io.everbook.api.EventCursor;
import io.everbook.api.JournalRecord;
import io.everbook.api.ParticipantKey;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.KeyWatch;
import io.everbook.gateway.transport.ProtocolServer;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.transport.ThrottledLog;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.LogonAcceptedEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Reason;
import io.netty.channel.Channel;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Serves binary order entry. It stores the events of every session of the gateway's group, and passes them to the
 * session's connection. It runs on the gateway's thread.
 */
public final class EntryServer implements ProtocolServer, AutoCloseable {
    private final Set<EntryConnection> connections = new LinkedHashSet<>();
    /** Each session's newest authenticated connection. A closed one stays until its commands are decided. */
    private final Int2ObjectHashMap<EntryConnection> holders = new Int2ObjectHashMap<>();
    private final Deque<EntryConnection> awake = new ArrayDeque<>();
    private final EventCursor cursor = new EventCursor();
    private final CommandRejectedDecoder rejected = new CommandRejectedDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GatewayContext gateway;
    private final ExchangeView exchange;
    private final KeyWatch keys;
    private final ThrottledLog log;
    private final EventStore store;
    private JournalRecord current;
    private Reason rejection;
    private int generation = -1;
    private int undecided;
    private long decided;

    /** Creates a server that stores up to {@code spoolMb} megabytes of events in the directory. */
    public EntryServer(final GatewayContext gateway, final Path directory, final int spoolMb) {
        this.gateway = gateway;
        exchange = gateway.exchange();
        keys = new KeyWatch(gateway.customers()::holds);
        log = new ThrottledLog("binary", gateway.messages(), System.nanoTime());
        store = new EventStore(exchange, directory, spoolMb);
    }

    @Override
    public void accept(final Channel channel) {
        final EntryConnection connection = new EntryConnection(this, gateway, channel);
        connections.add(connection);
        channel.pipeline().addLast(connection);
    }

    /** Events are stored before any listener sees the record's decision, so a greeting finds its own. */
    @Override
    public void beforeRecord(final JournalRecord record) {
        current = record;
        rejection = null;
        for (cursor.wrap(record); cursor.next();) {
            final int session = cursor.header().session();
            final long number = cursor.header().eventNumber();
            if (number != 0 && exchange.tracks(session)) {
                store.add(session, number, cursor.buffer(), cursor.offset(), cursor.length());
            }
        }
    }

    @Override
    public void onDecision(final Decision decision) {
        final CommandResult result = decision.result();
        final EntryConnection holder = result == null ? null : holders.get(result.session());
        if (holder != null && holder.isLoggedOn() && result.memo().number(Memo.GREETING) != 0) {
            holder.supersede();
        }
    }

    @Override
    public void onRecord(final JournalRecord record) {
        if (generation != exchange.generation()) {
            generation = exchange.generation();
            store.onGeneration(generation, record.sequence());
            List.copyOf(holders.values()).forEach(EntryConnection::endSession);
        }
        for (cursor.wrap(record); !holders.isEmpty() && cursor.next();) {
            final EntryConnection holder = holders.get(cursor.header().session());
            if (holder != null && cursor.header().eventNumber() != 0) {
                holder.onEvent(cursor.header().eventNumber(), cursor.buffer(), cursor.offset(), cursor.length());
                if (cursor.templateId() == CommandRejectedDecoder.TEMPLATE_ID) {
                    rejection = rejected.wrapAndApplyHeader(cursor.buffer(), cursor.offset(), header).reason();
                }
            }
        }
        keys.onRecord(record);
    }

    /** Returns the LogonAccepted that stands for the response in the current record, which is a greeting's. */
    DirectBuffer logonAccepted() {
        cursor.wrap(current);
        do {
            cursor.next();
        } while (!cursor.header().flags().terminal());
        final int block = MessageHeaderEncoder.ENCODED_LENGTH;
        final UnsafeBuffer event = new UnsafeBuffer(new byte[block + LogonAcceptedEncoder.BLOCK_LENGTH]);
        event.putBytes(block, cursor.buffer(), cursor.offset() + block, EventHeaderDecoder.ENCODED_LENGTH);
        new LogonAcceptedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder()).epoch(current.epoch())
            .lastCommandNumber(new CommandHeaderDecoder().wrap(current.buffer(), current.commandOffset() + block)
                .commandNumber())
            .lastEventNumber(cursor.header().eventNumber()).lastEventSequence(current.sequence())
            .participant(exchange.engine().participantOf(cursor.header().session()));
        return event;
    }

    /** Returns why the last record's command was rejected, or null. */
    Reason lastRejection() {
        return rejection;
    }

    EventStore store() {
        return store;
    }

    RequestMetrics.Series metrics(final RequestMetrics.Kind kind) {
        return gateway.metrics().of(RequestMetrics.Protocol.BINARY, kind);
    }

    void warn(final String text) {
        log.warn(text);
    }

    /** No command of the session's previous connection here may follow the new one's greeting. */
    void onAuthenticated(final EntryConnection connection, final ParticipantKey key) {
        Optional.ofNullable(holders.put(connection.session(), connection)).ifPresent(EntryConnection::supersede);
        keys.put(connection, key, cause -> connection.abandon(cause.text()));
    }

    void onClosed(final EntryConnection connection) {
        connections.remove(connection);
        keys.remove(connection);
    }

    void onSubmitted() {
        undecided++;
    }

    void onReleased() {
        undecided--;
        decided++;
    }

    /** {@return the number of customers' commands that have no outcome yet} */
    public int undecided() {
        return undecided;
    }

    /** {@return the number of those that have one} */
    public long decided() {
        return decided;
    }

    void wake(final EntryConnection connection) {
        awake.addLast(connection);
    }

    @Override
    public int flush() {
        final int count = awake.size();
        for (int left = count; left > 0; left--) {
            awake.removeFirst().flush();
        }
        return count;
    }

    @Override
    public void tick(final long nowNs) {
        log.tick(nowNs);
        keys.expire(System.currentTimeMillis());
        List.copyOf(connections).forEach(connection -> connection.tick(nowNs));
        holders.values().removeIf(EntryConnection::retire);
    }

    @Override
    public boolean drain() {
        List.copyOf(connections).forEach(EntryConnection::drain);
        return connections.isEmpty();
    }

    @Override
    public void disconnect(final String reason) {
        List.copyOf(holders.values()).forEach(connection -> connection.abandon(reason));
        List.copyOf(connections).forEach(connection -> connection.abandon(reason));
    }

    @Override
    public void onLoggedOut(final int participant) {
        keys.onLoggedOut(participant);
    }

    /** Makes the stored events durable. May be called on any thread. */
    public void sync() {
        store.sync();
    }

    @Override
    public void close() {
        store.close();
    }
}
