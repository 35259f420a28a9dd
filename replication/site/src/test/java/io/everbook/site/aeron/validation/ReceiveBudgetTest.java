package io.everbook.site.aeron.validation;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.site.Deadline;
import io.everbook.testing.FreePorts;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A driver whose turns are counted. Its clock stands still meanwhile, so that no heartbeat or repeat comes between.
 */
class ReceiveBudgetTest {
    private static final String CHANNEL = "aeron:udp?term-length=64k|endpoint=" + FreePorts.endpoint();
    private static final int STREAM = 20;
    private static final int SENDERS = 4 * ReceiveBudget.IMAGES_A_PACKET;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<String> received = new ArrayList<>();
    private final FragmentHandler reader =
        (buffer, offset, length, header) -> received.add(buffer.getStringWithoutLengthAscii(offset, length));

    @Test
    void shouldHearEverySenderWithinSixteenTurnsHoweverManyTheyAre() {
        try (MediaDriver driver = MediaDriver.launchEmbedded(context()); Aeron aeron = connect(driver)) {
            final Subscription port = aeron.addSubscription(CHANNEL, STREAM);
            final List<ExclusivePublication> senders =
                Stream.generate(() -> aeron.addExclusivePublication(CHANNEL, STREAM)).limit(SENDERS).toList();
            Deadline.await(20, () -> "all streams", () -> {
                clock.advance(10_000_000);
                turn(driver, aeron, 10 * SENDERS);
                return port.imageCount() == SENDERS && senders.stream().allMatch(each -> each.availableWindow() > 0);
            });

            senders.forEach(sender -> sender.offer(new UnsafeBuffer(text(sender).getBytes(US_ASCII))));
            turn(driver, aeron, ReceiveBudget.IMAGES_A_PACKET);
            port.poll(reader, 2 * SENDERS);

            assertThat(received).hasSize(SENDERS).containsAll(senders.stream().map(ReceiveBudgetTest::text).toList());
        }
    }

    /** Of several lengths. */
    private static String text(final ExclusivePublication sender) {
        return (sender.sessionId() + " ").repeat(1 + Math.floorMod(sender.sessionId(), 20));
    }

    private static void turn(final MediaDriver driver, final Aeron aeron, final int times) {
        for (int i = 0; i < times; i++) {
            driver.sharedAgentInvoker().invoke();
            aeron.conductorAgentInvoker().invoke();
        }
    }

    private MediaDriver.Context context() {
        return new MediaDriver.Context().threadingMode(ThreadingMode.INVOKER).asyncExecutorEnabled(false)
            .nanoClock(clock).dirDeleteOnShutdown(true).receiveChannelEndpointSupplier(GuardedEndpoint::new);
    }

    private static Aeron connect(final MediaDriver driver) {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker()));
    }
}
