package io.everbook.site.aeron.validation;

import io.aeron.driver.Configuration;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * Scales the number of packets received per duty cycle with the number of streams on a port.
 *
 * <p>Aeron's driver receives one packet per cycle, and services every stream in each cycle. More clients thus mean more
 * packets and fewer cycles, until heartbeats alone overflow the socket. Used by the driver's receiver.
 */
final class ReceiveBudget {
    /** The number of images for which one more packet is received per duty cycle. */
    static final int IMAGES_A_PACKET = 16;

    private final DataHeaderFlyweight packet = new DataHeaderFlyweight();
    private final AtomicCounter bytesReceived;
    /** Most ports never need it. */
    private ByteBuffer ahead;

    ReceiveBudget(final AtomicCounter bytesReceived) {
        this.bytesReceived = bytesReceived;
    }

    /**
     * Passes waiting packets to the endpoint, but leaves the last in the driver's buffer so that the driver sees work.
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
