package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.support.Timed;
import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Measures the first orders on three newly started sites, with and without JIT warm-up, against sites in a steady
 * state. The steady state is measured first, so that the load generator is already compiled. Each measurement uses new
 * sites.
 */
public final class FirstOrders {
    private static final double AT_WORK_SECONDS = 25;
    private static final double LATER_SECONDS = 3;
    private static final int WINDOW = 256;
    private static final int RATE = 1_000;
    private static final double MICROSECOND = 1e3;

    private final LoadDriver driver;
    private final Report report;

    private record Measurement(double perSecond, double p99Us) {
    }

    private FirstOrders(final LoadDriver driver, final Report report) {
        this.driver = driver;
        this.report = report;
    }

    /** Runs the benchmark. */
    public static void measure(final Report report, final int warmUpMs) {
        try (LoadDriver driver = new LoadDriver()) {
            final FirstOrders trial = new FirstOrders(driver, report);
            final Measurement later = trial.later();
            report.field("later", Map.of("perSecond", Math.round(later.perSecond), "p99Us", Math.round(later.p99Us)));
            report.line("steady state: %.0f commands/s; p99 %.0f µs at %d/s", later.perSecond, later.p99Us, RATE);
            trial.report("cold", trial.first(0), later);
            trial.report("warmedUp", trial.first(warmUpMs), later);
        }
    }

    private Measurement later() {
        final MeasuredCluster sites = sites(0);
        return load(sites, client -> {
            sites.warmUp(client, 1);
            return new Measurement(client.windowed(LATER_SECONDS, WINDOW), p99Us(client.paced(LATER_SECONDS, RATE)));
        });
    }

    private Measurement first(final int warmUpMs) {
        return new Measurement(load(sites(warmUpMs), client -> client.windowed(1, WINDOW)),
            load(sites(warmUpMs), client -> p99Us(client.paced(1, RATE))));
    }

    private void report(final String key, final Measurement first, final Measurement later) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("firstSecond", Math.round(first.perSecond));
        fields.put("firstSecondRatio", Timed.rounded(first.perSecond / later.perSecond));
        fields.put("firstThousandP99Us", Math.round(first.p99Us));
        fields.put("firstThousandP99Ratio", Timed.rounded(first.p99Us / later.p99Us));
        report.field(key, fields);
        report.line("%-9s %s", key, fields);
    }

    private MeasuredCluster sites(final int warmUpMs) {
        return new ExchangeCluster(
            new ReplicationSettings(AT_WORK_SECONDS, WINDOW, Map.of("site.warmUp", "" + warmUpMs)), driver.aeron());
    }

    private static <T> T load(final MeasuredCluster sites, final Function<LoadClient, T> task) {
        return sites.loaded((client, group) -> {
            client.together(true);
            return task.apply(client);
        });
    }

    private static double p99Us(final Histogram roundTrips) {
        return roundTrips.getValueAtPercentile(99) / MICROSECOND;
    }
}
