package io.everbook.site.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.site.replication.ReplicationAgent;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Tells which heartbeats of a stream can be spared. By the driver's {@link AcceleratedClock} they come every 10 ms
 * where Aeron means 100, and at rest they are most of what a site sends, and is woken by.
 *
 * <p>The first after a message are all sent, since by them a receiver learns that it lacks the last one; then every
 * fourth, so that a stream lives on where many packets are lost. Where streams share a socket, none is spared.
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

    /** Of a packet that is as long as a heartbeat at least. */
    static int stream(final ByteBuffer packet) {
        final int word = packet.getInt(packet.position() + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
        return packet.order() == ByteOrder.LITTLE_ENDIAN ? word : Integer.reverseBytes(word);
    }
}
