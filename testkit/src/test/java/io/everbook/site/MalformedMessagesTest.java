package io.everbook.site;

import io.everbook.api.CancelOrder;
import io.everbook.api.NewOrder;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import io.everbook.testkit.fault.input.MalformedMessages;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Malformed messages to every port of the site that leads, while three sites trade: none halts, slows or grows. With
 * {@code -Deverbook.malformed=1000000} it is a million to each port.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class MalformedMessagesTest {
    private static final int TO_EACH_PORT = Integer.getInteger("everbook.malformed", 3_000);
    private static final int PER_SECOND = Integer.getInteger("everbook.malformed.perSecond", 1_000);
    private static final int BATCH = 20;
    private static final long MEASURED_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long MEGABYTE = 1 << 20;
    private static final long GROWTH_MAX = 200 * MEGABYTE;

    private BareClient trader;
    private long number;
    private long longestNs;

    @Test
    void shouldTradeAsIfNothingHadCome() {
        try (TestCluster sites = new TestCluster("malformed")) {
            sites.startAll();
            TestFlow.define(sites);
            trader = new BareClient(sites, "trader", "2:trader");
            trader.logon(TestFlow.TRADER);
            trader.awaitSignals(1);
            tradeFor(MEASURED_NS);
            final Measurement before = measure(sites, tradeFor(MEASURED_NS));
            longestNs = 0;
            final Timing timing = Timing.start();
            final CompletableFuture<Long> sent = CompletableFuture.supplyAsync(() -> flood(sites), Suite.NEW_THREAD);
            final double during = trade(() -> !sent.isDone());
            final long silenceNs = longestNs;
            final Measurement after = measure(sites, tradeFor(MEASURED_NS));
            System.err.printf("%,d malformed ones: before %s; during %.0f commands/s, longest wait %d ms; after %s%n",
                sent.join(), before, during, TimeUnit.NANOSECONDS.toMillis(silenceNs), after);
            trader.close();

            timing.atMost("longest wait during malformed messages, ms", silenceNs / 1e6, 1_000);
            timing.atMost("slowdown by malformed messages, factor", before.rate / during, 4);
            assertThat(after.privateBytes - before.privateBytes).isLessThan(GROWTH_MAX);
            assertThat(after.sharedBytes - before.sharedBytes).isLessThan(GROWTH_MAX);
            sites.succeeded();
        }
    }

    private static long flood(final TestCluster sites) {
        final SiteMember leader = SiteConfig.load(sites.writeConfig(0)).members().get(sites.awaitLeader());
        try (MalformedMessages messages = new MalformedMessages(leader, "127.0.0.9", 1)) {
            return messages.send(TO_EACH_PORT, PER_SECOND);
        }
    }

    private double tradeFor(final long ns) {
        final long startNs = System.nanoTime();
        return trade(() -> System.nanoTime() - startNs < ns);
    }

    /** Commands a second, each batch answered before the next. */
    private double trade(final BooleanSupplier goesOn) {
        final long startNs = System.nanoTime();
        final long first = number;
        do {
            final long batchNs = System.nanoTime();
            for (int i = 0; i < BATCH; i++) {
                final long order = 1 + number;
                trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, order)
                    .limit(100).quantity(10), TestFlow.TRADER, ++number);
                trader.send(new CancelOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, order),
                    TestFlow.TRADER, ++number);
            }
            trader.awaitNumbered((int) number);
            longestNs = Math.max(longestNs, System.nanoTime() - batchNs);
        } while (goesOn.getAsBoolean());
        return (number - first) * 1e9 / (System.nanoTime() - startNs);
    }

    private static Measurement measure(final TestCluster sites, final double rate) {
        return new Measurement(rate,
            TestFlow.ALL.stream().mapToLong(site -> sites.process(site).privateBytes()).sum(),
            TestCluster.NAMES.stream().mapToLong(name -> used(sites.aeronDirectory(name))).sum());
    }

    /** What the files of a directory in memory take of it. */
    private static long used(final String directory) {
        try {
            final Process du = new ProcessBuilder("du", "-sk", directory).start();
            return Long.parseLong(new String(du.getInputStream().readAllBytes()).split("\\s")[0]) << 10;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private record Measurement(double rate, long privateBytes, long sharedBytes) {
        @Override
        public String toString() {
            return String.format("%.0f commands/s, %d MB private, %d MB in /dev/shm",
                rate, privateBytes / MEGABYTE, sharedBytes / MEGABYTE);
        }
    }
}
