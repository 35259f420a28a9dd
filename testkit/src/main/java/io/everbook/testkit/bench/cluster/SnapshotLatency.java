package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.SiteProcess;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.everbook.testkit.demo.FailoverRun.median;

/**
 * Measures the slowest response from three sites within one second: with a background snapshot, without a snapshot, and
 * with a standard Aeron Cluster snapshot.
 */
public final class SnapshotLatency {
    private static final long INTERVAL_MS = 10_000;
    private static final long BEFORE_MS = 50;
    private static final int WINDOW = 256;
    private static final int RATE = 1_000;
    private static final double WARM_UP_SECONDS = 8;
    private static final double WARM_UP_RATE = 10_000;
    private static final double NS_A_MS = 1e6;

    private final double[] withMs;
    private final double[] withoutMs;
    private final double[] stoppedMs;

    private SnapshotLatency(final int snapshots) {
        withMs = new double[snapshots];
        withoutMs = new double[snapshots];
        stoppedMs = new double[snapshots];
    }

    /**
     * Starts three sites and measures them.
     *
     * @param snapshots the number of snapshots of each kind, each of which takes ten seconds.
     */
    public static SnapshotLatency measure(final int snapshots) {
        final SnapshotLatency answers = new SnapshotLatency(snapshots);
        final Map<String, String> sites =
            Map.of("snapshot.interval", Long.toString(INTERVAL_MS), "timers.profile", "WAN");
        try (LoadDriver driver = new LoadDriver()) {
            new ExchangeCluster(new ReplicationSettings(0, WINDOW, sites), driver.aeron()).loaded(answers::measure);
        }
        return answers;
    }

    /** {@return the medians of the slowest responses in milliseconds, by name} */
    public Map<String, Object> described() {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("rate", RATE);
        figures.put("slowestAnswerMs", median(withMs));
        figures.put("slowestWithoutMs", median(withoutMs));
        figures.put("slowestAeronMs", median(stoppedMs));
        return figures;
    }

    @Override
    public String toString() {
        return String.format("three sites at %,d commands/s, slowest response within a second: %.1f ms with a"
            + " snapshot, %.1f ms without, %.1f ms with a standard Aeron snapshot (medians of %d)",
            RATE, median(withMs), median(withoutMs), median(stoppedMs), withMs.length);
    }

    private Void measure(final LoadClient client, final Rig sites) {
        final SiteProcess leader = sites.currentLeader().orElseThrow();
        client.windowed(WARM_UP_SECONDS, WINDOW, WARM_UP_RATE);
        awaitSnapshot(client);
        client.paced(1, RATE);
        for (int i = 0; i < withMs.length; i++) {
            awaitSnapshot(client);
            withMs[i] = slowestMs(client);
            withoutMs[i] = slowestMs(client);
            final CompletableFuture<?> stopped =
                CompletableFuture.supplyAsync(() -> sites.snapshot(leader), task -> new Thread(task).start());
            stoppedMs[i] = slowestMs(client);
            stopped.join();
        }
        return null;
    }

    private static double slowestMs(final LoadClient client) {
        return client.paced(1, RATE).getMaxValue() / NS_A_MS;
    }

    /** Sites take snapshots at multiples of the interval. */
    private static void awaitSnapshot(final LoadClient client) {
        final long leftMs = INTERVAL_MS - (System.currentTimeMillis() + BEFORE_MS) % INTERVAL_MS;
        client.rest(leftMs / (double) TimeUnit.SECONDS.toMillis(1));
    }
}
