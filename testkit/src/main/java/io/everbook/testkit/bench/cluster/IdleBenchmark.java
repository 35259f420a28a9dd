package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.testkit.process.Rig;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures the CPU usage of three idle sites, and the latency of the first command after the idle period. */
final class IdleBenchmark {
    private static final double WARM_UP_SECONDS = 10;
    /** The JIT compilers keep working for some seconds after the load has ended. */
    private static final double SETTLE_SECONDS = 10;
    private static final int WINDOW = 256;
    private static final double HUNDREDTHS = 100;
    private final Report report;

    IdleBenchmark(final Report report) {
        this.report = report;
    }

    /**
     * Runs the benchmark.
     *
     * @param seconds the idle time.
     */
    void run(final double seconds) {
        try (LoadDriver driver = new LoadDriver()) {
            final MeasuredCluster exchange =
                new ExchangeCluster(new ReplicationSettings(WARM_UP_SECONDS, WINDOW, Map.of()), driver.aeron());
            exchange.loaded((client, sites) -> measure(exchange, client, sites, seconds));
        }
    }

    private double measure(
        final MeasuredCluster exchange, final LoadClient client, final Rig sites, final double seconds) {
        exchange.warmUp(client, 1);
        client.drain();
        client.rest(SETTLE_SECONDS);
        final CpuMeter cpu = new CpuMeter(MeasuredCluster.pids(sites));
        client.rest(seconds);
        final Map<String, Double> used = cpu.percent(seconds);
        final double firstMs =
            Math.round(client.paced(1, 1).getMaxValue() * HUNDREDTHS / TimeUnit.MILLISECONDS.toNanos(1)) / HUNDREDTHS;
        report.field("quiet", Map.of("seconds", seconds, "cpuPercent", used, "firstAnswerMs", firstMs));
        report.line("idle for %.0f s: CPU usage in %% of a core %s; the next command took %.2f ms",
            seconds, used, firstMs);
        return firstMs;
    }
}
