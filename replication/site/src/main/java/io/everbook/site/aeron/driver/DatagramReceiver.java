package io.everbook.site.aeron.driver;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.aeron.validation.GuardedEndpoint;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A receive endpoint that understands {@link LinkPacket}s. It joins halved frames, which are then validated like any
 * other packet, and responds to a {@link PathProbe} with no more bytes than it received. Used by the receiver's
 * thread.
 */
class DatagramReceiver extends GuardedEndpoint {
    private final ByteBuffer response = LinkPacket.allocate(LinkPacket.MIN_LENGTH);
    /** Most ports never need it. */
    private FrameJoiner joiner;

    DatagramReceiver(
        final ConnectionOwners owners,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(owners, channel, dispatcher, status, context);
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        final int kind = length < LinkPacket.MIN_LENGTH ? 0 : header.streamId();
        if (kind == LinkPacket.HEAD || kind == LinkPacket.TAIL) {
            joiner = joiner == null ? new FrameJoiner() : joiner;
            final DataHeaderFlyweight frame = joiner.add(kind == LinkPacket.HEAD, buffer, length, source);
            if (frame != null) {
                onDataPacket(frame, frame, frame.capacity(), source, transport);
            }
        } else if (kind == LinkPacket.PROBE) {
            LinkPacket.begin(response, LinkPacket.PROBE_RESPONSE, LinkPacket.MIN_LENGTH);
            sendTo(response.putInt(LinkPacket.BODY, length), source);
        } else {
            super.onRttMeasurement(header, buffer, length, source, transport);
        }
    }

    @Override
    protected void send(final ByteBuffer buffer, final int length, final ImageConnection[] connections) {
        if (buffer.get(HeaderFlyweight.TYPE_FIELD_OFFSET) == HeaderFlyweight.HDR_TYPE_SM) {
            final int flags = HeaderFlyweight.FLAGS_FIELD_OFFSET;
            buffer.put(flags, (byte) (buffer.get(flags) | LinkPacket.JOINS_FLAG));
        }
        super.send(buffer, length, connections);
    }
}
