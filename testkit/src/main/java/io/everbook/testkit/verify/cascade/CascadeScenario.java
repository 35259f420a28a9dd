package io.everbook.testkit.verify.cascade;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.Report;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.Workspace;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Implements {@code everbook verify --scenario liquidation-cascade}. It runs the cascade on three sites, and then
 * compares the engine's time for each position at 100,000 and at 1,000,000 positions.
 */
public final class CascadeScenario {
    /** The scenario's name on the command line. */
    public static final String NAME = "liquidation-cascade";

    /** With fewer positions, the sweep could end before a cancel reaches the new leader. */
    public static final int MIN_POSITIONS = 20_000;

    /** The sites' heaps hold this many positions. */
    public static final int MAX_POSITIONS = 1_000_000;

    private static final int SMALL_MARKET = 100_000;
    private static final int LARGE_MARKET = 1_000_000;
    private static final int WARM_UP_RUNS = 3;
    private static final double MAX_RATIO = 1.5;

    private final Findings findings = new Findings();
    private final long startNs = System.nanoTime();
    private final long seed;
    private final int positions;
    private final PrintWriter live;

    /**
     * Prepares a run.
     *
     * @param seed      for the deposits and the bids.
     * @param positions an even number from {@link #MIN_POSITIONS} to {@link #MAX_POSITIONS}.
     * @param live      receives the progress.
     */
    public CascadeScenario(final long seed, final int positions, final PrintWriter live) {
        this.seed = seed;
        this.positions = positions;
        this.live = live;
    }

    /**
     * Runs the scenario once.
     *
     * @param rounds the number of time measurements at each size, which may be 0.
     * @param directory for the run's files, or null for a temporary one.
     * @param keep whether a correct run keeps its files.
     * @return the exit code.
     */
    public int run(final int rounds, final Path directory, final boolean keep, final Report report) {
        final Workspace workspace = new Workspace("verify", directory);
        findings.put("scenario", NAME);
        findings.put("seed", seed);
        findings.put("positions", positions);
        try (Cleanup cleanup = new Cleanup(workspace)) {
            try (ClusterCascade cluster =
                new ClusterCascade(new CascadeMarket(positions, seed), workspace, cleanup, this::progress)) {
                cluster.run(findings);
            }
            if (rounds > 0) {
                compareSizes(rounds);
            }
        } catch (final EverbookException ex) {
            findings.fail(RigException.violation(ex));
        }
        if (keep || !findings.failures().isEmpty()) {
            findings.put("files", workspace.disk().toString());
        } else {
            workspace.removeFiles();
            workspace.removeTemporary();
        }
        return findings.conclude(report);
    }

    /** The sizes alternate, so that a change of the machine's load affects both. */
    private void compareSizes(final int rounds) {
        progress("timing the engine with " + SMALL_MARKET + " and " + LARGE_MARKET + " positions");
        for (int run = 0; run < WARM_UP_RUNS; run++) {
            measure(SMALL_MARKET);
        }
        final List<Long> small = new ArrayList<>();
        final List<Long> large = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            large.add(measure(LARGE_MARKET));
            small.add(measure(SMALL_MARKET));
        }
        findings.put("nsPerPosition",
            new TreeMap<>(Map.of(Integer.toString(SMALL_MARKET), small, Integer.toString(LARGE_MARKET), large)));
        findings.bound("timePerPositionRatio", (double) median(large) / median(small), MAX_RATIO);
    }

    private long measure(final int size) {
        final LocalCascade cascade = new LocalCascade(new CascadeMarket(size, seed), new Perpetuals());
        final long ns = cascade.run();
        final AccountTotals totals = cascade.totals();
        if (!totals.isConserved() || totals.unsafeUnits() > 0) {
            findings.fail("the cascade over " + size + " positions ended with " + totals + "; expected zeros");
        }
        return ns;
    }

    private static long median(final List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private void progress(final String line) {
        live.printf(Locale.ROOT, "%7.1f s  %s%n", (System.nanoTime() - startNs) / 1e9, line);
        live.flush();
    }
}
