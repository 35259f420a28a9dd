package io.everbook.site.service;

import io.aeron.Publication;
import io.everbook.api.CommandBatchWriter;
import io.everbook.api.EventCursor;
import io.everbook.api.internal.Feature;
import io.everbook.client.compact.CompactBatch;
import io.everbook.client.connection.Mtu;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntSupplier;
import java.util.function.IntToLongFunction;
import java.util.function.LongPredicate;

/**
 * Sends events from the leader: numbered events to the connection of their session, and signals to the connection that
 * sent the command. The events of a connection are batched, also across records, and are compact if its client has
 * asked for that. They are sent when the buffer is full, or on {@link #flush}, which the service calls when it has
 * applied everything committed. An event therefore never waits for a future command.
 *
 * <p>A message that cannot be sent at once is dropped and counted (design rule 16). The client recovers numbered events
 * from the journal, and a signal with a test request. Runs on the service's thread.
 */
public final class EgressPublisher {
    /** The longest message, in bytes. */
    public static final int MAX_LENGTH = CommandBatchWriter.MAX_LENGTH;

    private static final long NO_CONNECTION = 0;

    private final EventCursor events = new EventCursor();
    private final Egress egress;
    private final IntToLongFunction connections;
    private final UnsafeBuffer message =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(MAX_LENGTH, BitUtil.CACHE_LINE_LENGTH));
    private final PendingEvents pending = new PendingEvents();
    private final CompactBatch compact = new CompactBatch();
    private final LongHashSet compactConnections = new LongHashSet();
    private final CommandHeaderDecoder logonHeader = new CommandHeaderDecoder();
    private final IntSupplier logicVersion;
    private long dropped;

    /**
     * Creates a publisher.
     *
     * @param egress      to send by.
     * @param connections the connection that a session is bound to, 0 for none.
     * @param logicVersion the logic version in force.
     */
    public EgressPublisher(final Egress egress, final IntToLongFunction connections, final IntSupplier logicVersion) {
        this.logicVersion = logicVersion;
        this.egress = egress;
        this.connections = connections;
    }

    /** How many messages could not be sent. */
    public long dropped() {
        return dropped;
    }

    /**
     * Takes the events of a record, to be sent with those before.
     *
     * @param buffer holding them; they are copied.
     * @param offset of the first.
     * @param connection that the record's command came from.
     */
    public void publish(final DirectBuffer buffer, final int offset, final int length, final long connection) {
        events.wrap(buffer, offset, length);
        while (events.next()) {
            add(receiver(connection), buffer, events.offset(), events.length());
        }
    }

    /** Starts a new message with a signal, so that it arrives together with the events that follow. */
    public void begin(final DirectBuffer signal, final long connection) {
        flush();
        add(connection, signal, 0, signal.capacity());
    }

    /** Records whether a Logon asks for compact batches. Clients log on to every new leader, so this is local state. */
    public void onLogon(final DirectBuffer logon, final int offset, final long connection) {
        if (logonHeader.wrap(logon, offset + MessageHeaderDecoder.ENCODED_LENGTH).reserved() == CompactBatch.REQUEST) {
            compactConnections.add(connection);
        }
    }

    /** Forgets a closed connection. */
    public void onClosed(final long connection) {
        compactConnections.remove(connection);
    }

    /** Takes one event for a connection. */
    void add(final long to, final DirectBuffer buffer, final int offset, final int length) {
        if (to != NO_CONNECTION) {
            if (!pending.hasRoomFor(length)) {
                flush();
            }
            pending.add(to, buffer, offset, length);
        }
    }

    /** Sends all pending events. A compact batch also shows the client that it may send such batches. */
    public void flush() {
        for (int list = 0; list < pending.lists(); list++) {
            final long connection = pending.connection(list);
            final boolean isCompact =
                compactConnections.contains(connection) && Feature.COMPACT_BATCHES.isIn(logicVersion.getAsInt());
            int event = pending.first(list);
            while (event != PendingEvents.END) {
                event = isCompact && pending.length(event) <= CompactBatch.MAX_MESSAGE_LENGTH
                    ? sendCompact(connection, event) : sendPlain(connection, event);
            }
        }
        pending.clear();
    }

    /** Sends one message, and returns the first event that did not fit into it. */
    private int sendCompact(final long connection, final int first) {
        int event = first;
        compact.clear();
        while (event != PendingEvents.END
            && compact.add(pending.bytes(), pending.offset(event), pending.length(event))) {
            event = pending.next(event);
        }
        send(connection, compact.encoded(), compact.encodedLength());
        return event;
    }

    private int sendPlain(final long connection, final int first) {
        int event = first;
        int length = 0;
        do {
            message.putBytes(length, pending.bytes(), pending.offset(event), pending.length(event));
            length += pending.length(event);
            event = pending.next(event);
        } while (event != PendingEvents.END && length + pending.length(event) <= Mtu.BATCH_LENGTH);
        send(connection, message, length);
        return event;
    }

    /** Drops and counts the unsent events when this site is no longer the leader. */
    public void drop() {
        dropped += pending.lists();
        pending.clear();
    }

    private long receiver(final long connection) {
        return events.header().eventNumber() == 0
            ? connection : connections.applyAsLong(events.header().session());
    }

    /** Offers again where the first offer did no more than move on to the next term buffer: no back-pressure. */
    private void send(final long connection, final DirectBuffer buffer, final int length) {
        long result = egress.offer(connection, buffer, 0, length);
        if (result == Publication.ADMIN_ACTION) {
            result = egress.offer(connection, buffer, 0, length);
        }
        dropped += result > 0 ? 0 : 1;
    }

    /** Where messages go. */
    @FunctionalInterface
    public interface Egress {
        /**
         * Offers a message to a connection.
         *
         * @param offset of its first byte.
         * @param length in bytes.
         * @return as of {@link Publication#offer(DirectBuffer, int, int)}.
         */
        long offer(long connection, DirectBuffer buffer, int offset, int length);

        /** Called in every duty cycle, so that a follower can open its streams before it is elected. */
        default void preconnect(final long nowNs, final LongPredicate isGateway) {
        }

        default void close(final long connection) {
        }

        /** Called when this site is no longer the leader. */
        default void closeAll() {
        }
    }
}
