package io.everbook.site.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.site.replication.ReplicationAgent;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decides which heartbeats of a stream can be suppressed. With the {@link AcceleratedClock} they are due every 10 ms
 * instead of every 100 ms, and would cause most of an idle site's traffic and wake-ups.
 *
 * <p>The first heartbeats after a message are all sent, because they reveal the loss of that message. After that every
 * fourth is sent, which keeps a lossy stream alive. Nothing is suppressed if streams share a socket. Used by the
 * driver's sender.
 */
final class Heartbeats {
    private static final int ALL_OF_THE_FIRST = 3;
    private static final int THEN_ONE_IN = 4;
    /** Beacons keep their stream alive themselves, and none is sent again. */
    private static final int ONE_OF_BEACONS_IN = 10;
    private static final int LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    private final ByteBuffer last = ByteBuffer.allocate(LENGTH);
    private int repeated;
    private int ofBeacons;

    /** Whether that packet, about to be sent, is such a heartbeat. */
    boolean isSpare(final ByteBuffer packet) {
        if (packet.remaining() != LENGTH) {
            return false;
        }
        if (stream(packet) == ReplicationAgent.BEACONS) {
            return ++ofBeacons % ONE_OF_BEACONS_IN != 0;
        }
        if (!packet.equals(last)) {
            last.put(0, packet, packet.position(), LENGTH);
            repeated = 0;
        }
        repeated++;
        return repeated > ALL_OF_THE_FIRST && repeated % THEN_ONE_IN != 0;
    }

    /** Returns the stream id. The packet must be at least as long as a heartbeat. */
    static int stream(final ByteBuffer packet) {
        final int word = packet.getInt(packet.position() + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
        return packet.order() == ByteOrder.LITTLE_ENDIAN ? word : Integer.reverseBytes(word);
    }
}
