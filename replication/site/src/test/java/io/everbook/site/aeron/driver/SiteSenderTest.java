package io.everbook.site.aeron.driver;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.site.SiteTimers;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.SendFailures;
import io.everbook.site.state.StandbyReach;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * One stream to two places, as a leader sends the log, where the machine refuses to send to one of them: the broadcast
 * address of the loopback interface, which a plain socket has no permission for.
 */
class SiteSenderTest {
    private static final String LIVE = FreePorts.endpoint();
    private static final String REFUSED = "127.255.255.255:" + FreePorts.reserve(1);
    private static final int STREAM = 100;
    private static final int MESSAGES = 1_000;

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final SendFailures failures = new SendFailures(error -> {
        throw new AssertionError("an error that is no failure to send", error);
    }, Log.to(new PrintStream(log, true)), SystemNanoClock.INSTANCE);
    private final ClientProbes probes =
        new ClientProbes(new ClientReach(new StatusMetrics()), new StandbyReach(), new ConnectionOwners());

    @Test
    void shouldReachOnePlaceWhileSendsToAnotherFail() {
        try (MediaDriver driver = MediaDriver.launch(context());
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription member = aeron.addSubscription("aeron:udp?endpoint=" + LIVE, STREAM);
            ExclusivePublication sender = aeron.addExclusivePublication("aeron:udp?control-mode=manual", STREAM)) {
            sender.addDestination("aeron:udp?endpoint=" + REFUSED);
            sender.addDestination("aeron:udp?endpoint=" + LIVE);

            final int[] received = {0};
            final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
            for (int sent = 0; sent < MESSAGES; sent++) {
                Deadline.await(30, () -> "a place after " + received[0], () -> sender.offer(message) > 0);
                received[0] += receive(member);
            }
            Deadline.await(30, () -> "all messages, not " + received[0],
                () -> (received[0] += receive(member)) == MESSAGES);

            assertThat(failures.count()).isPositive();
            assertThat(log.toString().lines()).singleElement().asString().contains("to /" + REFUSED);
        }
    }

    @Test
    void shouldOpenAStreamToAPlaceThatCannotBeReached() {
        try (MediaDriver driver = MediaDriver.launch(context());
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            ExclusivePublication sender = aeron.addExclusivePublication("aeron:udp?endpoint=" + REFUSED, STREAM)) {
            final long opening = failures.count();
            Deadline.await(30, () -> "another try", () -> failures.count() > opening);

            assertThat(sender.isConnected()).isFalse();
            assertThat(log.toString().lines()).singleElement().asString().contains("to /" + REFUSED);
        }
    }

    @ParameterizedTest
    @CsvSource({STREAM + ", 1", ReplicationAgent.RECORDS + ", 3"})
    @Tag(Suite.MEDIUM)
    void shouldSendWhatIsForStandbysThreeTimes(final int stream, final int copies) {
        try (MediaDriver driver = MediaDriver.launch(context());
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription standby = aeron.addSubscription("aeron:udp?endpoint=" + LIVE, stream);
            ExclusivePublication sender = aeron.addExclusivePublication("aeron:udp?endpoint=" + LIVE, stream)) {
            final UnsafeBuffer message = new UnsafeBuffer(new byte[1_300]);
            for (int sent = 0; sent < 100; sent++) {
                Deadline.await(30, () -> "a place", () -> sender.offer(message) > 0);
                Deadline.await(30, () -> "the message", () -> receive(standby) > 0);
            }

            assertThat((double) aeron.countersReader().getCounterValue(SystemCounterDescriptor.BYTES_RECEIVED.id())
                / sender.position()).isCloseTo(copies, within(0.4));
        }
    }

    private static int receive(final Subscription member) {
        return member.poll((buffer, offset, length, header) -> { }, 10);
    }

    private MediaDriver.Context context() {
        return AcceleratedClock.give(new MediaDriver.Context(), SiteTimers.of(Map.of()))
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true)
            .errorHandler(failures)
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SiteSender(failures, probes, channel, status, context));
    }
}
