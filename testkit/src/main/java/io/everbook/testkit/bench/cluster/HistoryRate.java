package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import io.everbook.testing.Postgres;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.HistoryProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Compares the history writer with three sites. The sites first run at full load alone. The writer then stores that
 * journal in PostgreSQL, and finally follows a live load of half its own rate.
 */
public final class HistoryRate {
    private static final int WINDOW = 2_048;
    private static final double FULL_LOAD_SECONDS = 3;
    private static final double POLL_SECONDS = 0.05;
    private static final long STALL_MS = 120_000;
    private static final double NS_PER_SECOND = 1e9;

    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final double seconds;
    private final StepLog progress;

    /**
     * Prepares a run.
     *
     * @param seconds the duration of the warm-up, and of the live load.
     * @param live receives the progress.
     */
    public HistoryRate(final double seconds, final PrintWriter live) {
        this.seconds = seconds;
        progress = new StepLog(live);
    }

    /**
     * Runs the benchmark once.
     *
     * @return its figures by name.
     */
    public Map<String, Object> measure() {
        try (Postgres postgres = Postgres.start(); LoadDriver driver = new LoadDriver()) {
            final ExchangeCluster cluster =
                new ExchangeCluster(new ReplicationSettings(seconds, WINDOW, Map.of()), driver.aeron());
            return cluster.started((sites, workspace) -> {
                try (HistoryProcess writer = new HistoryProcess(workspace, sites, postgres.url(), "");
                    Connection database = writer.connect();
                    LoadClient client = cluster.alsoDefine(writer.key()).connect(sites, workspace)) {
                    Runtime.getRuntime().addShutdownHook(new Thread(writer::kill));
                    progress.accept("three sites at full load");
                    client.together(true);
                    cluster.warmUp(client, 1);
                    measure(client, writer, database, workspace.journal(sites.leader().orElseThrow().name()));
                    return figures;
                } catch (final SQLException ex) {
                    throw new EverbookException("PostgreSQL failed: " + ex.getMessage(), ex);
                }
            });
        }
    }

    private void measure(
        final LoadClient client, final HistoryProcess writer, final Connection database, final Path journal) {
        final double sitesRate = client.windowed(Math.min(seconds, FULL_LOAD_SECONDS), WINDOW);
        final long records = end(client, journal);
        final LongSupplier stored = () -> writer.sequence(database);

        progress.accept("the writer stores " + records + " records");
        final long pid = writer.start(new JavaCommand());
        await(client, stored, 1);
        final long timed = records - stored.getAsLong();
        final CpuMeter cpu = new CpuMeter(Map.of("writer", pid, "postgres", HistoryProcess.number(
            database, "SELECT pid FROM pg_stat_activity WHERE application_name = 'everbook-history'")));
        final double rate = timed / await(client, stored, records);
        figures.put("sitesPerSecond", Math.round(sitesRate));
        figures.put("writerPerSecond", Math.round(rate));
        figures.put("ratio", Timed.rounded(rate / sitesRate));
        figures.put("records", records);
        figures.put("cpuUsPerRecord", cpu.perCommand(timed));

        progress.accept("the writer stored " + Math.round(rate) + " records/s, and now follows half of that rate");
        figures.put("livePerSecond", Math.round(client.windowed(seconds, WINDOW, rate / 2)));
        final long total = end(client, journal);
        figures.put("liveCatchUpSeconds", Timed.rounded(await(client, stored, total)));

        final double rows = Stream.of("orders", "executions", "trades", "fills", "postings", "candles")
            .mapToLong(table -> HistoryProcess.number(database, "SELECT COUNT(*) FROM " + table)).sum();
        figures.put("rowsPerRecord", Timed.rounded(rows / total));
        figures.put("rowsPerSecond", Math.round(rate * rows / total));
        figures.put("bytesPerRecord",
            HistoryProcess.number(database, "SELECT pg_database_size(current_database())") / total);
    }

    private static long end(final LoadClient client, final Path journal) {
        client.drain();
        try (JournalReader reader = JournalReader.open(journal)) {
            return reader.lastSequence();
        }
    }

    /** Keeps the sessions alive until the database has a record, and returns the seconds that this took. */
    private static double await(final LoadClient client, final LongSupplier stored, final long sequence) {
        final long startNs = System.nanoTime();
        for (long now = stored.getAsLong(); now < sequence; now = stored.getAsLong()) {
            final long before = now;
            Waiting.until(() -> {
                client.rest(POLL_SECONDS);
                return stored.getAsLong() > before;
            }, STALL_MS, () -> "the database to pass sequence " + before);
        }
        return (System.nanoTime() - startNs) / NS_PER_SECOND;
    }
}
