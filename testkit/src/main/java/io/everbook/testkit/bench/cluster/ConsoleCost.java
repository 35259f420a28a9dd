package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.console.Console;
import io.everbook.testkit.demo.FailoverRun;
import io.everbook.testkit.verify.alerts.Consoles;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Measures the throughput of three sites alternately with and without a console that is scraped every second. */
final class ConsoleCost {
    private final ReplicationSettings settings;
    private final Report report;
    private final AtomicLong scrapes = new AtomicLong();

    ConsoleCost(final ReplicationSettings settings, final Report report) {
        this.settings = settings;
        this.report = report;
    }

    void run() {
        try (LoadDriver driver = new LoadDriver()) {
            final MeasuredCluster side = new ExchangeCluster(settings, driver.aeron());
            final double[] ratios = side.started(sites -> {
                try (LoadClient client = side.connect(sites)) {
                    client.together(true);
                    return rounds(side, client, () -> client.withoutLoad(() -> Consoles.launch(sites, 0)));
                }
            });
            report.field("rounds", ratios).field("scrapes", scrapes.get())
                .field("throughputRatioWithConsole", FailoverRun.median(ratios))
                .line("throughputRatioWithConsole %.3f, with %d scrapes", FailoverRun.median(ratios), scrapes.get());
        }
    }

    /** Each round runs without, with, with and without the console, so that drift favours neither. */
    private double[] rounds(final MeasuredCluster side, final LoadClient client, final Supplier<Console> consoles) {
        watched(consoles, () -> {
            side.warmUp(client, 1);
            return 0;
        });
        final double[] ratios = new double[settings.rounds()];
        for (int round = 0; round < ratios.length; round++) {
            final double before = side.throughput(client);
            final double with = watched(consoles, () -> (side.throughput(client) + side.throughput(client)) / 2);
            final double without = (before + side.throughput(client)) / 2;
            ratios[round] = with / without;
            report.line("round %d: %.0f commands/s with the console, %.0f without: %.3f", round + 1, with, without,
                ratios[round]);
        }
        return ratios;
    }

    private double watched(final Supplier<Console> consoles, final DoubleSupplier work) {
        final ScheduledExecutorService scraper = Executors.newSingleThreadScheduledExecutor();
        try (Console console = consoles.get()) {
            final Future<?> scraping = scraper.scheduleAtFixedRate(() -> scrapes.addAndGet(
                Consoles.get(console.port(), "/metrics").startsWith("200 ") ? 1 : 0), 0, 1, TimeUnit.SECONDS);
            final double result = work.getAsDouble();
            scraping.cancel(false);
            CompletableFuture.runAsync(() -> { }, scraper).join(); // Wait for a scrape in progress.
            return result;
        } finally {
            scraper.shutdownNow();
        }
    }
}
