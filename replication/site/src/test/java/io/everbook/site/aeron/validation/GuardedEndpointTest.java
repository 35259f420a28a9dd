package io.everbook.site.aeron.validation;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.everbook.site.Deadline;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.collections.MutableInteger;
import org.agrona.collections.MutableLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A stranger who asks a port for images, as fast as it can, beside an ordinary sender.
 */
class GuardedEndpointTest {
    private static final InetSocketAddress PORT = new InetSocketAddress("127.0.0.1", FreePorts.reserve(1));
    private static final int STREAM = 20;
    private static final int SETUPS = 2_000;
    /** So many fit into the port's socket. */
    private static final int TOGETHER = 100;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ByteBuffer frame = ByteBuffer.allocateDirect(SetupFlyweight.HEADER_LENGTH);
    private final SetupFlyweight setup = new SetupFlyweight(frame);
    private MediaDriver driver;
    private Aeron aeron;
    private Subscription subscription;

    @BeforeEach
    void listen() {
        driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(CommonContext.generateRandomDirName()).dirDeleteOnShutdown(true)
            .receiveChannelEndpointSupplier(GuardedEndpoint::new).errorHandler(error -> { }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        subscription = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:" + PORT.getPort(), STREAM);
    }

    @AfterEach
    void close() {
        aeron.close();
        driver.close();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMakeFewImagesForOneStrangerAndStillOneForAnother() throws IOException {
        ask(1 << 16, SETUPS);

        assertThat(imagesWithAnOrdinarySender()).isBetween(2, SETUPS / 2);
    }

    @Test
    void shouldMakeNoImageOfGigabytes() throws IOException {
        for (final int termLength : new int[] {1 << 30, 1 << 25, 100_000, 1 << 15, 0, -1}) {
            ask(termLength, 2);
        }

        assertThat(imagesWithAnOrdinarySender()).isEqualTo(1);
    }

    private int imagesWithAnOrdinarySender() {
        try (Publication ordinary =
            aeron.addPublication("aeron:udp?term-length=64k|endpoint=127.0.0.1:" + PORT.getPort(), STREAM)) {
            Deadline.await(30, () -> "a connection", ordinary::isConnected);
            Deadline.await(30, () -> "its image", () -> subscription.imageBySessionId(ordinary.sessionId()) != null);
            return settled();
        }
    }

    /** Images are made one after another: so many as there are once no more come. */
    private int settled() {
        final MutableInteger count = new MutableInteger(-1);
        final MutableLong sinceNs = new MutableLong(System.nanoTime());
        Deadline.await(20, () -> "no more images than " + count, () -> {
            if (count.get() != subscription.imageCount()) {
                count.set(subscription.imageCount());
                sinceNs.set(System.nanoTime());
            }
            return System.nanoTime() - sinceNs.get() > TimeUnit.MILLISECONDS.toNanos(500);
        });
        return count.get();
    }

    private void ask(final int termLength, final int times) throws IOException {
        try (DatagramChannel stranger = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.9", 0))) {
            setup.streamId(STREAM).termLength(termLength).mtuLength(1_408)
                .frameLength(SetupFlyweight.HEADER_LENGTH).headerType(HeaderFlyweight.HDR_TYPE_SETUP);
            for (int i = 0; i < times; i++) {
                setup.sessionId(termLength + i);
                stranger.send(frame.clear(), PORT);
                LockSupport.parkNanos(i % TOGETHER == 0 ? PAUSE_NS : 0);
            }
        }
    }
}
