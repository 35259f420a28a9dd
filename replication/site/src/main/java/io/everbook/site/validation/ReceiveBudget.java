package io.everbook.site.validation;

import io.aeron.driver.Configuration;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * Takes more packets a turn from a port the more streams come there.
 *
 * <p>Aeron's driver takes one, and in each turn it looks after every stream. So more clients send more packets and
 * leave fewer turns, until their heartbeats alone fill the socket and the leader hears nobody. The driver's thread.
 */
final class ReceiveBudget {
    /** For each so many streams, one packet more. */
    static final int IMAGES_A_PACKET = 16;

    private final DataHeaderFlyweight packet = new DataHeaderFlyweight();
    private final AtomicCounter bytesReceived;
    /** Most ports never need it. */
    private ByteBuffer ahead;

    ReceiveBudget(final AtomicCounter bytesReceived) {
        this.bytesReceived = bytesReceived;
    }

    /**
     * Hands waiting data to the endpoint, but leaves the last packet in the driver's buffer: by that it knows of work.
     *
     * @return where that one is from, null if none has come.
     */
    InetSocketAddress receive(final GuardedEndpoint endpoint, final ByteBuffer buffer, final int images) {
        InetSocketAddress source = endpoint.read(buffer);
        for (int more = images / IMAGES_A_PACKET; more > 0 && source != null && isData(buffer); more--) {
            final InetSocketAddress next = endpoint.read(ahead());
            if (next == null) {
                break;
            }
            bytesReceived.getAndAddRelease(buffer.position());
            endpoint.onDataPacket(packet, packet, buffer.position(), source, 0);
            buffer.clear().put(ahead.flip());
            source = next;
        }
        return source;
    }

    private boolean isData(final ByteBuffer buffer) {
        packet.wrap(buffer);
        return buffer.position() >= DataHeaderFlyweight.HEADER_LENGTH
            && packet.version() == DataHeaderFlyweight.CURRENT_VERSION
            && packet.headerType() == DataHeaderFlyweight.HDR_TYPE_DATA;
    }

    private ByteBuffer ahead() {
        if (ahead == null) {
            ahead = ByteBuffer.allocateDirect(Configuration.MAX_UDP_PAYLOAD_LENGTH);
        }
        return ahead;
    }
}
