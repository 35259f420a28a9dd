package io.everbook.embedded;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Decides when an automatic snapshot is due ({@link EmbeddedConfig.Builder#snapshotEvery}), and allows only one at a
 * time. It is used on the exchange's thread.
 */
final class SnapshotSchedule {
    private final long commands;
    private final long intervalNs;
    private CompletableFuture<Path> newest = CompletableFuture.completedFuture(null);
    private long lastSequence;
    private long lastNs;

    SnapshotSchedule(final EmbeddedConfig config) {
        commands = config.snapshotCommands() > 0 ? config.snapshotCommands() : Long.MAX_VALUE;
        intervalNs = config.snapshotIntervalNs() > 0 ? config.snapshotIntervalNs() : Long.MAX_VALUE;
    }

    /** Counts commands from the newest snapshot that there is, and time from the present moment. */
    void start(final Path snapshots, final long sequence, final long nowNs) {
        final List<Path> files = SnapshotFile.list(snapshots);
        lastSequence = files.isEmpty() ? 0 : Math.min(sequence, SnapshotFile.sequenceOf(files.get(0)));
        lastNs = nowNs;
    }

    boolean isDue(final long sequence, final long nowNs) {
        return (sequence - lastSequence >= commands || nowNs - lastNs >= intervalNs) && newest.isDone();
    }

    void taken(final CompletableFuture<Path> snapshot, final long sequence, final long nowNs) {
        newest = snapshot;
        lastSequence = sequence;
        lastNs = nowNs;
    }
}
