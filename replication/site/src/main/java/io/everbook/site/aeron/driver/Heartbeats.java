package io.everbook.site.aeron.driver;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.site.replication.ReplicationAgent;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decides which heartbeats and SETUP frames of one stream can be suppressed. With the {@link AcceleratedClock} they are
 * due every 10 ms instead of every 100 ms. They would cause most of an idle site's traffic and wake-ups, and on an
 * overloaded site each abandoned connection would add to the load.
 *
 * <p>The first heartbeats after a message are all sent, because they reveal the loss of that message. After that every
 * fourth is sent, which keeps a lossy stream alive. Clients get Aeron's usual rate, and so do SETUP frames that stay
 * unanswered. Used by the driver's sender.
 */
final class Heartbeats {
    private static final int ALL_OF_THE_FIRST = 3;
    private static final int THEN_ONE_IN = 4;
    private static final int USUALLY_ONE_IN = 10;
    /** Long enough for the other members to subscribe to a new leader's log. */
    private static final int UNANSWERED = 30;
    private static final int LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    private final ByteBuffer last = ByteBuffer.allocate(LENGTH);
    private int repeated;
    private long unanswered;
    private int ofBeacons;

    /** Notes a status message, including one that asks for a SETUP frame. */
    void onStatus() {
        unanswered = 0;
    }

    /** Whether a SETUP frame that is about to be sent can be suppressed. */
    boolean isSpareSetup() {
        return ++unanswered > UNANSWERED && unanswered % USUALLY_ONE_IN != 0;
    }

    /** Whether a heartbeat that is about to be sent can be suppressed. */
    boolean isSpare(final ByteBuffer packet) {
        // Beacons keep their stream alive themselves, and none is sent again.
        if (stream(packet) == ReplicationAgent.BEACONS) {
            return ++ofBeacons % USUALLY_ONE_IN != 0;
        }
        if (!packet.equals(last)) {
            last.put(0, packet, packet.position(), LENGTH);
            repeated = 0;
        }
        repeated++;
        // Clients wait ten seconds for a packet.
        return repeated > ALL_OF_THE_FIRST && repeated % (isToClient(packet) ? USUALLY_ONE_IN : THEN_ONE_IN) != 0;
    }

    static boolean isToClient(final ByteBuffer packet) {
        return stream(packet) == AeronCluster.Configuration.EGRESS_STREAM_ID_DEFAULT
            || stream(packet) >= ConnectionToken.FIRST_STREAM;
    }

    /** Returns the stream id. The packet must be at least as long as a heartbeat. */
    static int stream(final ByteBuffer packet) {
        final int word = packet.getInt(packet.position() + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET);
        return packet.order() == ByteOrder.LITTLE_ENDIAN ? word : Integer.reverseBytes(word);
    }
}
