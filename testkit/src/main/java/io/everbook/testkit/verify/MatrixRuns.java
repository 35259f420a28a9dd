package io.everbook.testkit.verify;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.Report;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.fault.Cell;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.fault.PartialFault;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.Disruption;
import io.everbook.testkit.verify.run.RunContext;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Runs cells of the matrix of partial faults, and reports the results. The cells of one size share a cluster, whose
 * journals and histories are checked at its end. A cell from which the cluster does not recover ends it early.
 */
final class MatrixRuns {
    private static final List<Integer> SIZES = List.of(3, 5);
    private static final long REJOIN_MS = 30_000;
    private static final long WARM_MS = 1_500;
    private final List<Result> results = new ArrayList<>();
    private final List<Map<String, Object>> clusters = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private final VerifyConfig config;
    private final Pattern filter;
    private final long holdMs;
    private final PrintWriter live;

    /** The outcome of a cell. Its components are the keys in the report. */
    record Result(
        String cell, String site, long outageMs, long outageWithStallsMs, long outageAfterRepairMs, long epochs,
        long packetsDropped, boolean halted, String failure) {
        @Override
        public String toString() {
            return String.format("%-42s %-6s outage %5d ms (%d with stalls, %d after the repair), %d epochs,"
                + " %d packets dropped, at %s%s%s", cell, failure.isEmpty() ? "ok" : "FAILED", outageMs,
                outageWithStallsMs, outageAfterRepairMs, epochs, packetsDropped, site, halted ? ", which halted" : "",
                failure.isEmpty() ? "" : ": " + failure);
        }
    }

    /**
     * Prepares the runs.
     *
     * @param config the settings of every cluster.
     * @param filter selects the cells in whose names it is found.
     * @param holdMs the shortest time for which a fault lasts.
     * @param live receives a line for each cell.
     */
    MatrixRuns(final VerifyConfig config, final Pattern filter, final long holdMs, final PrintWriter live) {
        this.config = config;
        this.filter = filter;
        this.holdMs = holdMs;
        this.live = live;
    }

    /** Returns the number of selected cells. */
    int size() {
        return SIZES.stream().mapToInt(members -> cells(members).size()).sum();
    }

    /** Runs the selected cells, and returns the exit code. */
    int run(final Report report) {
        for (final int members : SIZES) {
            final Deque<Cell> left = new ArrayDeque<>(cells(members));
            for (int before = 0; !left.isEmpty() && left.size() != before;) {
                before = left.size();
                runCluster(members, left);
            }
        }
        final Verdict verdict = Verdict.of(verdicts);
        final List<String> failed =
            results.stream().filter(result -> !result.failure().isEmpty()).map(Result::cell).toList();
        report.line("%d of %d cells ran, and %d failed %s", results.size(), size(), failed.size(), failed);
        report.field("seed", config.seed()).field("size", size()).field("failed", failed);
        results.stream().max(Comparator.comparingLong(Result::outageMs)).ifPresent(worst -> {
            report.line("the longest outage was %,d ms, in %s", worst.outageMs(), worst.cell());
            report.field("longestOutageMs", worst.outageMs()).field("longestOutageCell", worst.cell());
        });
        report.line("%s", verdict);
        report.field("cells", results).field("clusters", clusters).field("verdict", verdict.name()).end();
        return verdict.exitCode();
    }

    private List<Cell> cells(final int members) {
        return Cell.all().stream().filter(cell -> filter.matcher(cell.label() + "/" + members).find()).toList();
    }

    private void runCluster(final int members, final Deque<Cell> left) {
        final Path directory =
            config.directory() == null ? null : config.directory().resolve("cluster-" + (clusters.size() + 1));
        final Workspace workspace = new Workspace("verify", directory);
        print(workspace, members + " members, seed " + config.seed() + ", files in " + workspace.disk());
        final Map<String, Object> cluster = new LinkedHashMap<>();
        try (Cleanup cleanup = new Cleanup(workspace);
            VerifyRun run = new VerifyRun(
                config.ofMatrix(members), workspace, RunComponents.real(), cleanup, any -> { })) {
            run.play(context -> play(context, left));
            verdicts.add(run.verdict());
            cluster.put("members", members);
            cluster.putAll(run.separateVerdicts());
            cluster.put("acknowledged", run.counts().acknowledged());
            cluster.put("failures", run.tally().failures());
        }
        print(workspace, "the cluster has ended: " + cluster);
        cluster.put("files", workspace.disk().toString());
        clusters.add(cluster);
        if (verdicts.get(verdicts.size() - 1) == Verdict.VALID && !config.keep()) {
            workspace.removeFiles();
            workspace.removeTemporary();
        }
    }

    private void play(final RunContext context, final Deque<Cell> left) {
        context.targets().links().bypassSoundLinks();
        context.targets().snapshot();
        context.steady(WARM_MS);
        while (!left.isEmpty()) {
            final Cell cell = left.remove();
            final String name = cell.label() + "/" + context.targets().roles().members().size();
            try {
                play(context, cell, name);
            } catch (final EverbookException e) {
                if (results.isEmpty() || !results.get(results.size() - 1).cell().equals(name)) {
                    add(context, new Result(name, "", 0, 0, 0, 0, 0, false, e.getMessage()));
                }
                throw e;
            }
        }
    }

    private void play(final RunContext context, final Cell cell, final String name) {
        final FaultTargets targets = context.targets();
        final long epoch = targets.epoch();
        final long dropped = targets.links().filters().dropped();
        final PartialFault fault = new PartialFault(context.random().split(), cell);
        log(targets.workspace(), name + " begins");
        final ActiveFault struck = context.strike(cell.impairment().kind(), fault);
        final Disruption during;
        try {
            log(targets.workspace(), name + " is in force at " + fault.target());
            during = context.awaitService(struck.record().struckNs(), holdMs);
        } finally {
            log(targets.workspace(), name + " is repaired");
            struck.lift();
        }
        final long liftedNs = System.nanoTime();
        final boolean hasRejoined = context.watch(() -> fault.isOver(targets), REJOIN_MS);
        final Disruption after = context.disruptionSince(liftedNs);
        struck.over();
        final String failure = !hasRejoined ? "not every member rejoined within " + REJOIN_MS + " ms"
            : during.ms() > Disruption.LIMIT_MS ? "the service " + (during.isServing() ? "returned late" : "is down")
            : after.ms() > Disruption.LIMIT_MS ? "the repair interrupted the service" : "";
        add(context, new Result(name, fault.target(), during.ms(), during.wallMs(), after.ms(), targets.epoch() - epoch,
            targets.links().filters().dropped() - dropped, fault.hasHalted(), failure));
        if (!hasRejoined) {
            targets.sites().forEach(SiteProcess::printThreads);
            context.steady(WARM_MS);
            throw new EverbookException(name + ": " + failure);
        }
        context.requireTiming(failure.isEmpty(), name + ": " + failure);
    }

    private void add(final RunContext context, final Result result) {
        results.add(result);
        print(context.targets().workspace(), result.toString());
    }

    private void print(final Workspace workspace, final String line) {
        log(workspace, line);
        live.println(line);
        live.flush();
    }

    /** The time has the format of the sites' logs. */
    private static void log(final Workspace workspace, final String line) {
        final Path file = workspace.logs().resolve("cells.log");
        try {
            Files.writeString(file, Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line + "\n",
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
