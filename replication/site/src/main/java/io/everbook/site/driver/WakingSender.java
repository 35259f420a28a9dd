package io.everbook.site.driver;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.idle.SocketSleeper;
import io.everbook.site.idle.ThreadWaker;
import org.agrona.concurrent.status.AtomicCounter;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A send endpoint that wakes the media driver when a receiver responds. It also wakes a leader's archive, which can
 * read the log only as far as it has been sent. Used by the driver's thread.
 */
class WakingSender extends DatagramSender {
    private final Heartbeats heartbeats = new Heartbeats();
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
        return heartbeats.isSpare(buffer) ? buffer.remaining() : super.send(buffer);
    }

    @Override
    public void close() {
        super.close();
        sleeper.ifPresent(SocketSleeper::release);
    }
}
