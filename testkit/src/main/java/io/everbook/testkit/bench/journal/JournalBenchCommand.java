package io.everbook.testkit.bench.journal;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.snapshot.SnapshotOptions;
import io.everbook.testkit.bench.support.FreshMemory;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.demo.FailoverRun;
import io.everbook.testkit.process.Workspace;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.DoubleSupplier;

/**
 * Implements {@code everbook bench journal}. In alternating rounds, it compares the single-threaded journaled exchange
 * with a bare Chronicle Queue that stores messages of the same sizes, and measures the effect of a paused reader. It
 * then measures seeks, fsync, the outcome store and the pause for a snapshot.
 */
@Command(
    name = "journal",
    description = "Compare the journaled exchange with a bare Chronicle Queue. Also measure the effect of a paused"
        + " reader, seeks, fsync, the outcome store and the pause for a snapshot.")
public final class JournalBenchCommand implements Callable<Integer> {
    private static final List<String> SIDES = List.of("bareQueue", "exchange", "engine", "checksum");

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
        description = "Measured rounds, after one warm-up round (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--records", paramLabel = "N", defaultValue = "2000000",
        description = "Records per measurement (default: ${DEFAULT-VALUE}).")
    private long records;

    @Option(names = "--seeks", paramLabel = "N", defaultValue = "200000",
        description = "Number of seeks to measure (default: ${DEFAULT-VALUE}).")
    private int seeks;

    @Option(names = "--syncs", paramLabel = "N", defaultValue = "300",
        description = "Number of syncs to measure for each batch size (default: ${DEFAULT-VALUE}).")
    private int syncs;

    @Mixin
    private StoreOptions store;

    @Mixin
    private SnapshotOptions snapshot;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory on the disk to measure (default: a temporary directory).")
    private Path directory;

    private final Map<String, List<Double>> rates = new LinkedHashMap<>();

    public JournalBenchCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--rounds", "--records", "--seeks", "--syncs");
        store.check();
        snapshot.check();
        Machine.describe(report);
        FreshMemory.touch();
        final Workspace workspace = new Workspace("bench-journal", directory);
        try {
            measure(new JournalBenchmarks(workspace.disk(), records), workspace.disk());
            store.measure(workspace.disk(), records).forEach(this::report);
            report("snapshot", snapshot.measure(workspace.disk()).described());
        } finally {
            workspace.removeFiles();
            workspace.removeTemporary();
            workspace.removeMemory();
        }
        report.end();
        return ExitCode.DONE;
    }

    private void measure(final JournalBenchmarks sides, final Path disk) throws IOException {
        report.field("fileSystem", Files.getFileStore(disk).type())
            .field("recordBytes", Timed.rounded(sides.recordBytes())).field("records", records);
        report.line("%d records of %.0f bytes on average, %s", records, sides.recordBytes(),
            Files.getFileStore(disk).type());
        try (Progress progress = report.progress("rounds", rounds + 1L)) {
            for (int round = 0; round <= rounds; round++) {
                play(round, sides);
                progress.at(round + 1L);
            }
        }
        conclude("ratio", "exchange", "bareQueue");
        report("stagesNs", stages());
        sides.besidePausedReader(rounds, (beside, after) -> {
            report.line("with a paused reader %.0f/s, after the reader has exited %.0f/s", beside, after);
            note("exchangeBesidePausedReader", beside);
            note("exchangeAfterReader", after);
        });
        conclude("pausedReaderRatio", "exchangeBesidePausedReader", "exchangeAfterReader");
        report.field("rates", rates);
        report("seek", sides.seeks(seeks));
        for (final int commands : new int[] {1, 100, 10_000}) {
            report("syncAfter" + commands, sides.syncs(commands < 10_000 ? syncs : Math.max(1, syncs / 10), commands));
        }
    }

    /**
     * Rotates the order of the measurements between rounds. An unmeasured run of the bare queue precedes each, because
     * the hypervisor may have reclaimed the memory that the previous measurement freed.
     */
    private void play(final int round, final JournalBenchmarks sides) {
        final List<DoubleSupplier> measurements =
            List.of(sides::bareQueue, sides::exchange, sides::engine, sides::checksum);
        final StringBuilder line = new StringBuilder(round == 0 ? "warm-up" : "round " + round);
        for (int i = 0; i < SIDES.size(); i++) {
            final int side = (round + i) % SIDES.size();
            sides.bareQueue();
            final double rate = measurements.get(side).getAsDouble();
            line.append(String.format("  %s %.0f/s", SIDES.get(side), rate));
            if (round > 0) {
                note(SIDES.get(side), rate);
            }
        }
        report.line("%s", line);
    }

    /** Returns the time of each stage in isolation, and the exchange's overhead beyond their sum. */
    private Map<String, Object> stages() {
        final Map<String, Object> stages = new LinkedHashMap<>();
        SIDES.forEach(side -> stages.put(side, ns(side)));
        stages.put("between", ns("exchange") - ns("engine") - ns("checksum") - ns("bareQueue"));
        return stages;
    }

    private long ns(final String side) {
        return Math.round(1e9 / FailoverRun.median(rates.get(side).stream().mapToDouble(rate -> rate).toArray()));
    }

    private void note(final String side, final double rate) {
        rates.computeIfAbsent(side, name -> new ArrayList<>()).add(Timed.rounded(rate));
    }

    private void conclude(final String key, final String side, final String beside) {
        final double[] ratios = new double[rounds];
        for (int i = 0; i < rounds; i++) {
            ratios[i] = rates.get(side).get(i) / rates.get(beside).get(i);
        }
        final double median = Timed.rounded(FailoverRun.median(ratios));
        report.field(key, median);
        report.line("%-20s %.3f", key, median);
    }

    private void report(final String key, final Histogram histogram) {
        report(key, Timed.described(histogram));
    }

    private void report(final String key, final Map<String, Object> figures) {
        report.field(key, figures);
        report.line("%-20s %s", key, figures);
    }
}
