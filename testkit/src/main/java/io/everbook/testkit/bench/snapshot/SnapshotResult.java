package io.everbook.testkit.bench.snapshot;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The results of the snapshot pause benchmark.
 *
 * @param orders the number of resting orders.
 * @param middle the snapshot with the median pause.
 * @param worst the snapshot with the longest pause.
 * @param undisturbedNs the time of the slowest command without a snapshot.
 * @param onThreadNs the median time to write the snapshot on the matching thread.
 */
public record SnapshotResult(
    int orders,
    int snapshots,
    SnapshotPause.Taken middle,
    SnapshotPause.Taken worst,
    long undisturbedNs,
    long onThreadNs) {
    private static final double NS_A_MS = 1e6;

    /** {@return the results by name, with times in milliseconds} */
    public Map<String, Object> described() {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("orders", orders);
        figures.put("snapshots", snapshots);
        figures.put("pauseMs", ms(middle.pauseNs()));
        figures.put("pauseMaxMs", ms(worst.pauseNs()));
        figures.put("commandsMeanwhile", middle.commands());
        figures.put("slowestWithoutMs", ms(undisturbedNs));
        figures.put("onMatchingThreadMs", ms(onThreadNs));
        figures.put("ratio", ratio());
        return figures;
    }

    @Override
    public String toString() {
        return String.format("%,d resting orders: matching pauses for %.2f ms (median of %d; at worst %.2f);"
            + " without a snapshot the slowest command takes %.2f ms; written on the matching thread %.2f ms; ratio"
            + " %.4f", orders, ms(middle.pauseNs()), snapshots, ms(worst.pauseNs()), ms(undisturbedNs), ms(onThreadNs),
            ratio());
    }

    private double ratio() {
        return (double) middle.pauseNs() / onThreadNs;
    }

    private static double ms(final long ns) {
        return ns / NS_A_MS;
    }
}
