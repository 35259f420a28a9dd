package io.everbook.site.driver;

import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.site.state.SendFailures;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/**
 * Sends streams for a site, and takes a packet that the machine refused to send to one site for lost there.
 *
 * <p>One publication carries the log to all members. Aeron 1.51.0 takes a send that throws for one of them for a buffer
 * that is full, and sends the same packet to all again, without end: nothing is committed while heartbeats go on, so
 * that nobody is elected either. The others have had the packet, and who lacks it asks for it once there is a way. A
 * stream to a site that can't be reached when it is opened is opened all the same, or no site could start while another
 * one's route is gone. The driver's thread.
 */
public final class SiteSender extends WakingSender {
    private static final int FAR_COPIES = 3;

    private final SendFailures failures;
    private final ReceiverLiveness signs;
    private final String endpoint;
    private final ReceiverLiveness.Receiver receiver;

    /** Creates a send endpoint that reports failed sends and its receivers' status messages. */
    public SiteSender(
        final SendFailures failures,
        final ReceiverLiveness signs,
        final UdpChannel channel,
        final AtomicCounter status,
        final MediaDriver.Context context) {
        super(channel, status, context);
        this.failures = failures;
        this.signs = signs;
        endpoint = channel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME, "");
        receiver = signs.opened(endpoint);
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
    public void onStatusMessage(
        final StatusMessageFlyweight message,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final DriverConductorProxy conductor) {
        receiver.heard();
        super.onStatusMessage(message, buffer, length, source, conductor);
    }

    @Override
    public void close() {
        super.close();
        signs.closed(endpoint);
    }

    /**
     * What is for standbys leaves three times. Aeron asks for one lost packet a round trip, and each holds up all
     * behind it: on a long way that loses one in a hundred all the time, and with two copies every ten seconds.
     */
    private static boolean goesFar(final ByteBuffer packet) {
        return packet.remaining() > DataHeaderFlyweight.HEADER_LENGTH
            && Heartbeats.stream(packet) == ReplicationAgent.RECORDS;
    }

    private void connect() {
        if (connectAddress != null && sendDatagramChannel.isOpen() && !sendDatagramChannel.isConnected()) {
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
