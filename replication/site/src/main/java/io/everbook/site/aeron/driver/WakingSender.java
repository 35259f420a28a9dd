package io.everbook.site.aeron.driver;

import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.aeron.idle.SocketSleeper;
import io.everbook.site.aeron.idle.ThreadWaker;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A send endpoint that wakes the media driver when a receiver responds. It also wakes a leader's archive, which can
 * read the log only as far as it has been sent. Used by the driver's thread.
 */
class WakingSender extends DatagramSender {
    private final Long2ObjectHashMap<Heartbeats> streams = new Long2ObjectHashMap<>();
    private final DataHeaderFlyweight heartbeat = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final Optional<SocketSleeper> sleeper;
    private final boolean isLog;

    WakingSender(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        sleeper = SocketSleeper.of(context);
        isLog = AeronTexts.LOG_ALIAS.equals(channel.channelUri().get(CommonContext.ALIAS_PARAM_NAME));
    }

    @Override
    public void openChannel() {
        super.openChannel();
        sleeper.ifPresent(driver -> driver.listen(receiveDatagramChannel));
    }

    @Override
    public int send(final ByteBuffer buffer) {
        if (isLog && buffer.remaining() > SetupFlyweight.HEADER_LENGTH) {
            sleeper.ifPresent(driver -> driver.onNews(ThreadWaker.ARCHIVE));
        }
        return isSpare(buffer) ? buffer.remaining() : super.send(buffer);
    }

    private boolean isSpare(final ByteBuffer packet) {
        if (packet.remaining() == DataHeaderFlyweight.HEADER_LENGTH) {
            heartbeat.wrap(packet, packet.position(), packet.remaining());
            final Heartbeats stream = find(heartbeat.sessionId(), heartbeat.streamId());
            return stream != null && stream.isSpare(packet);
        }
        if (packet.remaining() == SetupFlyweight.HEADER_LENGTH) {
            setup.wrap(packet, packet.position(), packet.remaining());
            final Heartbeats stream = find(setup.sessionId(), setup.streamId());
            return setup.headerType() == HeaderFlyweight.HDR_TYPE_SETUP && stream != null && stream.isSpareSetup();
        }
        return false;
    }

    private Heartbeats find(final int sessionId, final int streamId) {
        return streams.get(Hashing.compoundKey(sessionId, streamId));
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        streams.put(Hashing.compoundKey(publication.sessionId(), publication.streamId()), new Heartbeats());
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        super.unregisterForSend(publication);
        streams.remove(Hashing.compoundKey(publication.sessionId(), publication.streamId()));
    }

    @Override
    public void onStatusMessage(
        final StatusMessageFlyweight message,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final DriverConductorProxy conductor) {
        final Heartbeats stream = find(message.sessionId(), message.streamId());
        if (stream != null) {
            stream.onStatus();
        }
        super.onStatusMessage(message, buffer, length, source, conductor);
    }

    @Override
    public void close() {
        super.close();
        sleeper.ifPresent(SocketSleeper::release);
    }
}
