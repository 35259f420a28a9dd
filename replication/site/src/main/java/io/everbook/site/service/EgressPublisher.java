package io.everbook.site.service;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.api.EventCursor;
import io.everbook.site.driver.SiteDriver;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntToLongFunction;

/**
 * Sends events from the leader: numbered events to the connection of their session, and signals to the connection that
 * sent the command. Consecutive events for one connection are batched into a packet, also across records. A batch is
 * sent when the next event does not fit, or on {@link #flush}, which the service calls when it has applied everything
 * committed. An event therefore never waits for a future command.
 *
 * <p>A message that cannot be sent at once is dropped and counted (design rule 16). The client recovers numbered events
 * from the journal, and a signal with a test request. Runs on the service's thread.
 */
public final class EgressPublisher {
    /** The longest message, in bytes. */
    public static final int MAX_LENGTH =
        SiteDriver.MTU_LENGTH - DataHeaderFlyweight.HEADER_LENGTH - AeronCluster.SESSION_HEADER_LENGTH;

    private static final long NOBODY = 0;

    private final EventCursor events = new EventCursor();
    private final Egress egress;
    private final IntToLongFunction connections;
    private final UnsafeBuffer message =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(MAX_LENGTH, BitUtil.CACHE_LINE_LENGTH));
    private long receiver = NOBODY;
    private int messageLength;
    private long dropped;

    /**
     * Creates a publisher.
     *
     * @param egress      to send by.
     * @param connections the connection that a session is bound to, 0 for none.
     */
    public EgressPublisher(final Egress egress, final IntToLongFunction connections) {
        this.egress = egress;
        this.connections = connections;
    }

    /**
     * How many messages could not be sent.
     */
    public long dropped() {
        return dropped;
    }

    /**
     * Takes the events of a record, to be sent with those before.
     *
     * @param buffer     holding them; they are copied.
     * @param offset     of the first.
     * @param length     of all.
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

    private void add(final long to, final DirectBuffer buffer, final int offset, final int length) {
        if (to != receiver || messageLength + length > MAX_LENGTH) {
            flush();
            receiver = to;
        }
        if (to != NOBODY) {
            message.putBytes(messageLength, buffer, offset, length);
            messageLength += length;
        }
    }

    /**
     * Sends what was taken and not sent yet.
     */
    public void flush() {
        final int length = messageLength;
        if (length > 0) {
            messageLength = 0;
            send(receiver, length);
        }
    }

    /** Drops and counts the unsent events when this site is no longer the leader. */
    public void drop() {
        dropped += messageLength > 0 ? 1 : 0;
        messageLength = 0;
    }

    private long receiver(final long connection) {
        return events.header().eventNumber() == 0
            ? connection : connections.applyAsLong(events.header().session());
    }

    /** Offers again where the first offer did no more than move on to the next term buffer: no back-pressure. */
    private void send(final long connection, final int length) {
        long result = egress.offer(connection, message, 0, length);
        if (result == Publication.ADMIN_ACTION) {
            result = egress.offer(connection, message, 0, length);
        }
        dropped += result > 0 ? 0 : 1;
    }

    /**
     * Where messages go.
     */
    @FunctionalInterface
    public interface Egress {
        /**
         * Offers a message to a connection.
         *
         * @param connection the connection.
         * @param buffer     holding the message.
         * @param offset     of its first byte.
         * @param length     in bytes.
         * @return as of {@link Publication#offer(DirectBuffer, int, int)}.
         */
        long offer(long connection, DirectBuffer buffer, int offset, int length);

        /** Called repeatedly with the latest step of a switchover, whose target may be this site. */
        default void prepareFor(final LeaderMoves.Step step, final long nowNs) {
        }

        /** A connection is closed. */
        default void close(final long connection) {
        }

        /** Called when this site is no longer the leader. */
        default void closeAll() {
        }
    }
}
