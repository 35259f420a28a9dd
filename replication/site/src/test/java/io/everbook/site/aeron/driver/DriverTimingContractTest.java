package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import io.everbook.site.Deadline;
import io.everbook.site.SiteTimers;
import io.everbook.testing.FreePorts;
import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which clock and which timeouts a real media driver uses. The test advances the clock and runs the driver itself.
 */
class DriverTimingContractTest {
    private static final int STREAM = 77;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final SiteTimers timers = SiteTimers.of(Map.of());
    private final String ingress = FreePorts.endpoint();
    private MediaDriver driver;
    private Aeron aeron;
    private int sent;
    private boolean isCut;

    @BeforeEach
    void launch(@TempDir final Path directory) {
        driver = MediaDriver.launch(AcceleratedClock.give(new MediaDriver.Context(), timers).nanoClock(clock)
            .aeronDirectoryName(directory.resolve("driver").toString()).threadingMode(ThreadingMode.INVOKER)
            .publicationTermBufferLength(1 << 16).congestControlSupplier(new StreamLiveness(ingress, timers))
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SendChannelEndpoint(channel, status, context) {
                    @Override
                    public int send(final ByteBuffer packet) {
                        sent++;
                        return isCut ? packet.remaining() : super.send(packet);
                    }
                }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void shouldRepeatTheSetupFrameEvery100MsOfTheDriversClock() {
        isCut = true;
        aeron.addPublication("aeron:udp?endpoint=" + ingress, STREAM);

        run(TimeUnit.MILLISECONDS.toNanos(950));

        assertThat(sent).isEqualTo(10);
    }

    @Test
    void shouldReadEachImagesTimeoutAfterCreatingItsCongestionControl() {
        final Subscription ofClient = connect(ingress);
        final Subscription ofSite = connect(FreePorts.endpoint());
        isCut = true;

        run(AcceleratedClock.driverNs((timers.imageLivenessNs() + timers.sessionTimeoutNs()) / 2));

        assertThat(ofSite.imageCount()).isZero();
        assertThat(ofClient.imageCount()).isOne();
    }

    private Subscription connect(final String endpoint) {
        final Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=" + endpoint, STREAM);
        aeron.addPublication(subscription.channel(), STREAM);
        Deadline.await(30, () -> "an image at " + endpoint, () -> {
            run(TimeUnit.MILLISECONDS.toNanos(10));
            return subscription.isConnected();
        });
        return subscription;
    }

    private void run(final long durationNs) {
        for (long ms = TimeUnit.NANOSECONDS.toMillis(durationNs); ms > 0; ms--) {
            clock.advance(TimeUnit.MILLISECONDS.toNanos(1));
            driver.sharedAgentInvoker().invoke();
            aeron.conductorAgentInvoker().invoke();
        }
    }
}
