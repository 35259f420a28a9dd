package io.everbook.site.aeron.driver;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.everbook.site.aeron.validation.ConnectionOwners;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;

/** The receive endpoint of a member's ingress port, which makes {@link ClientProbes}. Used by the driver's receiver. */
final class IngressEndpoint extends WakingReceiver {
    private final ClientProbes probes;

    IngressEndpoint(
        final ClientProbes probes,
        final ConnectionOwners owners,
        final UdpChannel channel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(owners, channel, dispatcher, status, context);
        this.probes = probes;
    }

    @Override
    public void openChannel() {
        super.openChannel();
        probes.onIngressOpened(this);
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        final int accepted = super.onDataPacket(header, buffer, length, source, transport);
        if (accepted > 0) {
            probes.onIngressPacket(header, source);
        }
        return accepted;
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transport) {
        if (length != RttMeasurementFlyweight.HEADER_LENGTH || !probes.onIngressEcho(header)) {
            super.onRttMeasurement(header, buffer, length, source, transport);
        }
    }
}
