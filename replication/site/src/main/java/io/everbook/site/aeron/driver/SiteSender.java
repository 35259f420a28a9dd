package io.everbook.site.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.site.state.SendFailures;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * A send endpoint that treats a failed send to one site as packet loss at that site.
 *
 * <p>One publication carries the log to all members. If the send to one of them throws, Aeron 1.51.0 treats that as a
 * full buffer and resends the packet to all members indefinitely. Nothing is then committed, but heartbeats continue,
 * so there is no election either. With this endpoint, the affected member requests the packet when it is reachable
 * again. A stream to an unreachable site can also be opened, so that a missing route does not prevent a start. Used by
 * the driver's sender, after its conductor has opened it. If a separate receiver fails to send at the same moment as
 * this socket is full, that packet also counts as lost, and is retransmitted.
 */
public final class SiteSender extends WakingSender {
    private static final int FAR_COPIES = 3;

    private final SendFailures failures;
    private final ClientProbes.Egress probes;

    /** Creates a send endpoint that reports failed sends, and measures whether it reaches a client or standby. */
    SiteSender(
        final SendFailures failures,
        final ClientProbes probes,
        final UdpChannel channel,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(channel, status, context);
        this.failures = failures;
        this.probes = probes.egress(channel);
    }

    @Override
    public void openDatagramChannel(final AtomicCounter status) {
        final InetSocketAddress address = connectAddress;
        connectAddress = null;
        super.openDatagramChannel(status);
        connectAddress = address;
        connect();
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight message,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source) {
        probes.onEcho(message);
        super.onRttMeasurement(message, buffer, length, source);
    }

    /**
     * Packets for standbys are sent three times. Each loss blocks all later packets for a round trip, which would
     * delay the safe mark on a long, lossy link.
     */
    private static boolean goesFar(final ByteBuffer packet) {
        return packet.remaining() > DataHeaderFlyweight.HEADER_LENGTH
            && Heartbeats.stream(packet) == ReplicationAgent.RECORDS;
    }

    private void connect() {
        if (connectAddress != null && !isRelaying() && sendDatagramChannel.isOpen()
            && !sendDatagramChannel.isConnected()) {
            try {
                sendDatagramChannel.connect(connectAddress);
            } catch (final IOException ex) {
                onSendError(ex, connectAddress, errorHandler);
            }
        }
    }

    @Override
    public int send(final ByteBuffer buffer) {
        final int length = buffer.remaining();
        final ByteBuffer probe = probes.onPacket(buffer);
        if (probe != null) {
            super.send(probe);
        }
        final long before = failures.count();
        connect();
        for (int copies = goesFar(buffer) ? FAR_COPIES : 1; copies > 1; copies--) {
            final int position = buffer.position();
            super.send(buffer);
            buffer.position(position);
        }
        final int sent = super.send(buffer);
        return failures.count() == before ? sent : length;
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress to) {
        final int length = buffer.remaining();
        final long before = failures.count();
        final int sent = super.send(buffer, to);
        return failures.count() == before ? sent : length;
    }

    @Override
    public void sendHook(final ByteBuffer buffer, final InetSocketAddress address) {
        failures.sending(address);
        super.sendHook(buffer, address);
    }
}
