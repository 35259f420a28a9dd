package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts spurious elections on three sites under full load without any fault. The sites are restarted after an
 * election. They are also restarted periodically with empty disks, because full load fills a disk quickly.
 */
final class StabilityBenchmark {
    private static final int WINDOW = 256;
    private static final double SPAN_SECONDS = 240;
    private final Report report;
    private final Map<String, String> sites;
    private int elections;
    private double commands;
    private double measuredSeconds;

    /**
     * Prepares the benchmark.
     *
     * @param sites additional configuration properties for every site.
     */
    StabilityBenchmark(final Report report, final Map<String, String> sites) {
        this.report = report;
        this.sites = sites;
    }

    /**
     * Runs the benchmark.
     *
     * @return the number of elections.
     */
    int run(final double minutes) {
        try (LoadDriver driver = new LoadDriver()) {
            run(new ExchangeCluster(new ReplicationSettings(0, WINDOW, sites), driver.aeron()), minutes);
        }
        report(minutes);
        return elections;
    }

    private void run(final MeasuredCluster exchange, final double minutes) {
        double leftSeconds = TimeUnit.MINUTES.toSeconds(1) * minutes;
        while (leftSeconds > 0) {
            leftSeconds -= span(exchange, Math.min(leftSeconds, SPAN_SECONDS), leftSeconds);
        }
    }

    private double span(final MeasuredCluster exchange, final double seconds, final double leftSeconds) {
        final long startNs = System.nanoTime();
        try {
            commands += seconds * exchange.throughput(seconds);
            measuredSeconds += seconds;
            return seconds;
        } catch (final ElectionException ex) {
            elections++;
            final double passed = (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
            report.line("%.1f s before the end, %s", leftSeconds - passed, ex.getMessage());
            return passed;
        }
    }

    private void report(final double minutes) {
        final double throughput = commands / Math.max(1, measuredSeconds);
        final Map<String, Object> calm = new LinkedHashMap<>();
        calm.put("minutes", minutes);
        calm.put("elections", elections);
        calm.put("throughput", Math.round(throughput));
        report.field("calm", calm);
        report.line("%s minutes under full load, without a fault: %d elections, %.0f commands/s", minutes, elections,
            throughput);
    }
}
