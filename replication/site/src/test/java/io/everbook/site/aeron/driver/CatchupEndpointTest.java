package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.everbook.site.Deadline;
import io.everbook.site.SiteTimers;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One stream from two places, as a member that catches up receives the log.
 */
class CatchupEndpointTest {
    private static final String CATCHUP = FreePorts.endpoint();
    private static final String LIVE = FreePorts.endpoint();
    private static final int STREAM = 100;
    private static final int MESSAGE = 32;
    private static final int NEAR = 4 * MESSAGE;

    @Test
    void shouldKeepTheLogThatGoesOnWhereACatchUpWasStopped() {
        try (MediaDriver driver = MediaDriver.launch(context()); Aeron aeron = connect(driver);
            Subscription log = aeron.addSubscription("aeron:udp?control-mode=manual|rejoin=false", STREAM)) {
            log.addDestination("aeron:udp?endpoint=" + CATCHUP);
            final ExclusivePublication catchup = publish(aeron, CATCHUP, 0);
            Deadline.await(30, () -> "the image", () -> log.imageCount() == 1);
            final Image image = log.imageAtIndex(0);
            bring(catchup, image);
            final long position = catchup.position();

            catchup.revoke();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            log.addDestination("aeron:udp?endpoint=" + LIVE);

            bring(publish(aeron, LIVE, position), image);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAskTheLogForNothingThatTheCatchUpHasYetToBring() {
        askOnceItIsOver(NEAR, NEAR + 2 * MESSAGE,
            (log, catchup) -> log.removeDestination("aeron:udp?endpoint=" + CATCHUP));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAskTheLogForWhatIsMissingOnceTheCatchUpWasStoppedThoughNobodyToldIt() {
        askOnceItIsOver(NEAR, NEAR + 2 * MESSAGE, (log, catchup) -> catchup.revoke());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLeaveNoLongGapForTheDriverToMeasureWhileTheCatchUpGoesOn() {
        askOnceItIsOver(CatchupEndpoint.NEAR + NEAR, 2 * MESSAGE, (log, catchup) -> catchup.revoke());
    }

    /** The sender starts after the gap, so it can never fill it. Without a backoff there is a NAK every millisecond. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldRepeatAnUnansweredNakLessAndLessOften() {
        try (MediaDriver driver = MediaDriver.launch(context()); Aeron aeron = connect(driver);
            Subscription log = aeron.addSubscription("aeron:udp?control-mode=manual|rejoin=false", STREAM)) {
            log.addDestination("aeron:udp?endpoint=" + CATCHUP);
            log.addDestination("aeron:udp?endpoint=" + LIVE);
            final ExclusivePublication catchup = publish(aeron, CATCHUP, 0);
            Deadline.await(30, () -> "the image", () -> log.imageCount() == 1);
            bring(catchup, log.imageAtIndex(0));
            log.removeDestination("aeron:udp?endpoint=" + CATCHUP);
            final long startNs = System.nanoTime();
            final ExclusivePublication live = publish(aeron, LIVE, NEAR);
            Deadline.await(30, () -> "a place in the log", () -> live.offer(new UnsafeBuffer(new byte[MESSAGE])) > 0);

            Deadline.await(30, () -> "twelve NAKs", () -> naksReceived(driver) >= 12);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
            final long naks = naksReceived(driver);
            assertThat(naks).isLessThan(16 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / 30);
        }
    }

    /** The log goes on behind a hole, for which nobody is asked before the catch-up is over. */
    private static void askOnceItIsOver(
        final long liveFrom, final long highest, final BiConsumer<Subscription, ExclusivePublication> over) {
        try (MediaDriver leader = MediaDriver.launch(context()); MediaDriver driver = MediaDriver.launch(context());
            Aeron archive = connect(driver); Aeron aeron = connect(leader);
            Subscription log = archive.addSubscription("aeron:udp?control-mode=manual|rejoin=false", STREAM)) {
            log.addDestination("aeron:udp?endpoint=" + CATCHUP);
            log.addDestination("aeron:udp?endpoint=" + LIVE);
            final ExclusivePublication catchup = publish(archive, CATCHUP, 0);
            Deadline.await(30, () -> "the image", () -> log.imageCount() == 1);
            bring(catchup, log.imageAtIndex(0));

            final ExclusivePublication live = publish(aeron, LIVE, liveFrom);
            Deadline.await(30, () -> "a place in the log", () -> live.offer(new UnsafeBuffer(new byte[MESSAGE])) > 0);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            assertThat(naksReceived(leader) + naksReceived(driver)).isZero();
            assertThat(highestReceived(archive.countersReader())).isEqualTo(highest);

            over.accept(log, catchup);
            Deadline.await(30, () -> "the question for what is missing now", () -> naksReceived(leader) > 0);
        }
    }

    private static long highestReceived(final CountersReader counters) {
        final MutableLong highest = new MutableLong();
        counters.forEach((id, type, key, label) ->
            highest.value += type == AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID ? counters.getCounterValue(id) : 0);
        return highest.value;
    }

    private static long naksReceived(final MediaDriver driver) {
        return driver.context().systemCounters().get(SystemCounterDescriptor.NAK_MESSAGES_RECEIVED).get();
    }

    private static void bring(final ExclusivePublication publication, final Image image) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE]);
        Deadline.await(30, () -> "a place in " + publication.channel(), () -> publication.offer(message) > 0);
        Deadline.await(30, () -> "a message of " + publication.channel() + ", closed: " + image.isClosed(),
            () -> image.poll((buffer, offset, length, header) -> { }, 1) == 1);
    }

    private static ExclusivePublication publish(final Aeron aeron, final String endpoint, final long position) {
        return aeron.addExclusivePublication("aeron:udp?endpoint=" + endpoint
            + "|session-id=7|eos=false|term-length=1m|init-term-id=0|term-id=0|term-offset=" + position, STREAM);
    }

    private static Aeron connect(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    private static MediaDriver.Context context() {
        return AcceleratedClock.give(new MediaDriver.Context(), SiteTimers.of(Map.of()))
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true)
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                new CatchupEndpoint(CATCHUP, 1 << 20, new ConnectionOwners(), channel, dispatcher, status, context));
    }
}
