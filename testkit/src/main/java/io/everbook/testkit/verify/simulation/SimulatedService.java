package io.everbook.testkit.verify.simulation;

import io.everbook.api.Command;
import io.everbook.api.CommandBatchReader;
import io.everbook.api.Epoch;
import io.everbook.embedded.LogCommands;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.LogonDecoder;
import io.everbook.site.generation.Generation;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** Turns committed log entries into records, as a site's service does, and sends the leader's events to the clients. */
final class SimulatedService {
    static final int PARTITION = 1;
    /** The records that define the market. A simulated journal has all of them or none. */
    static final int FIRST_RECORDS = 16;

    /** The connections of clients have higher ids. */
    private static final long OWN_CONNECTION = 1;

    private final SimulatedProcess site;
    private final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[1_024]), PARTITION);
    private final CommandBatchReader batch = new CommandBatchReader();
    private LogEntry entry;

    SimulatedService(final SimulatedProcess site) {
        this.site = site;
    }

    static byte[] bytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    void apply(final LogEntry next) {
        entry = next;
        switch (entry.kind) {
            case STORED_TERM, FILLER -> { }
            case TERM -> beginTerm();
            case CONNECT -> {
                closeConnections(id -> id % World.NODES == entry.source % World.NODES);
                process(0, commands.opened(entry.source, Market.PARTICIPANT));
            }
            case DECREE -> {
                process(0, commands.opened(OWN_CONNECTION, Genesis.SITES));
                process(entry.timeNs, OWN_CONNECTION, entry.message);
                closeConnections(id -> id == OWN_CONNECTION);
            }
            default -> {
                final UnsafeBuffer message = new UnsafeBuffer(entry.message);
                batch.wrap(message, 0, message.capacity());
                while (batch.next()) {
                    process(entry.timeNs, entry.source, bytes(message, batch.offset(), batch.length()));
                }
            }
        }
    }

    private void beginTerm() {
        final Generation generation = site.shared.generation();
        final MatchingEngine engine = site.journal.engine();
        if (Epoch.generation(engine.epoch()) < generation.number()) {
            process(engine.timeNs(), 0, generation.command(PARTITION).byteArray());
            closeConnections(id -> true);
        }
        process(0, commands.termStarted(Epoch.of(generation.number(), entry.term), (int) entry.source));
        if (engine.sequence() == 1) {
            defineMarket();
        }
    }

    private void defineMarket() {
        process(0, commands.opened(OWN_CONNECTION, Genesis.OPERATOR_PARTICIPANT));
        process(OWN_CONNECTION, commands.logon(Genesis.OPERATOR_SESSION));
        final List<Command<?>> definitions = Market.definitions(site.world.schedule.money());
        for (int i = 0; i < definitions.size(); i++) {
            process(OWN_CONNECTION,
                definitions.get(i).encode(commands.buffer(), 0, PARTITION, Genesis.OPERATOR_SESSION, i + 1, 0));
        }
        closeConnections(id -> true);
    }

    private void closeConnections(final LongPredicate which) {
        final MatchingEngine engine = site.journal.engine();
        for (final long id : IntStream.range(0, engine.connections()).mapToLong(engine::connectionAt).toArray()) {
            if (which.test(id)) {
                process(0, commands.closed(id, io.everbook.protocol.CloseReason.TIMEOUT));
            }
        }
    }

    private void process(final long connection, final int length) {
        process(entry.timeNs, connection, bytes(commands.buffer(), 0, length));
    }

    private void process(final long timeNs, final long connection, final byte[] command) {
        if (!site.shared.isEnding()) {
            final StoredRecord record = site.journal.decide(timeNs, entry.position, connection, command);
            site.world.checks.onDecided(site, record);
            site.world.money.onDecided(site, record);
            if (site.log.leads() && !record.events().isEmpty()) {
                site.world.clients.forEach(client -> publish(record, client.link));
                publish(record, site.world.wallet.link);
            }
        }
    }

    private void publish(final StoredRecord record, final ClientLink link) {
        final long connection = link.connectionIn(site.shared.generation());
        final ByteArrayOutputStream message = new ByteArrayOutputStream();
        if (record.connection() == connection && record.is(LogonDecoder.TEMPLATE_ID)) {
            message.writeBytes(site.shared.announcement().byteArray());
        }
        for (final StoredRecord.Event event : record.events()) {
            if (connection
                == (event.number() == 0 ? record.connection() : site.journal.engine().connectionOf(event.session()))) {
                message.writeBytes(event.bytes());
            }
        }
        if (connection != 0 && message.size() > 0) {
            site.world.network.send(site.id, link.node, () -> link.receive(connection, message.toByteArray()));
        }
    }
}
