package io.everbook.testkit.bench.snapshot;

import io.everbook.cli.support.OptionRange;
import io.everbook.engine.EngineConfig;
import io.everbook.testkit.bench.cluster.SnapshotLatency;
import org.agrona.IoUtil;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The command-line options that set the number and the size of the measured snapshots. */
public final class SnapshotOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--orders", paramLabel = "N", defaultValue = "1000000",
        description = "Number of resting orders in each snapshot (default: ${DEFAULT-VALUE}).")
    private int orders;

    @Option(names = "--snapshots", paramLabel = "N", defaultValue = "5",
        description = "Number of snapshots to measure (default: ${DEFAULT-VALUE}).")
    private int snapshots;

    /** Creates the options, whose values picocli sets. */
    public SnapshotOptions() {
    }

    /** Rejects option values that are out of range. */
    public void check() {
        OptionRange.within(command, 1, EngineConfig.ORDERS_LIMIT - SnapshotPause.SPARE_ORDERS, "--orders");
        OptionRange.positive(command, "--snapshots");
    }

    /**
     * Measures the snapshots in a new directory, which is deleted afterwards.
     *
     * @param parent a directory on the disk to measure, or null for the temporary directory.
     * @throws IOException if the directory cannot be created.
     */
    public SnapshotResult measure(final Path parent) throws IOException {
        final Path directory = parent == null
            ? Files.createTempDirectory("everbook-snapshot-") : Files.createTempDirectory(parent, "snapshot-");
        try (SnapshotPause pause = new SnapshotPause(directory, orders)) {
            return measure(pause);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    /** {@return the response times of three sites during the same number of snapshots} */
    SnapshotLatency answers() {
        return SnapshotLatency.measure(snapshots);
    }

    private SnapshotResult measure(final SnapshotPause pause) {
        final long undisturbedNs = pause.undisturbed(TimeUnit.SECONDS.toNanos(1));
        final List<SnapshotPause.Taken> taken = IntStream.range(0, snapshots).mapToObj(i -> pause.take())
            .sorted(Comparator.comparingLong(SnapshotPause.Taken::pauseNs)).toList();
        final long[] onThreadNs = IntStream.range(0, snapshots).mapToLong(i -> pause.onThisThread()).sorted().toArray();
        return new SnapshotResult(orders, snapshots, taken.get(snapshots / 2), taken.get(snapshots - 1),
            undisturbedNs, onThreadNs[snapshots / 2]);
    }
}
