package io.everbook.testkit.verify.simulation;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs {@code everbook verify --simulate} and writes its report. */
public final class SimulationReport {
    private static final int SEEDS_PER_LINE = 10_000;

    private final Report report;
    private final PrintWriter progress;

    /**
     * Prepares the run.
     *
     * @param progress receives a line now and then during a long run.
     */
    public SimulationReport(final Report report, final PrintWriter progress) {
        this.report = report;
        this.progress = progress;
    }

    /**
     * Simulates consecutive seeds.
     *
     * @param seeds how many seeds to run at most.
     * @param planted the name of a bug that must be found, {@code all}, or null to run the protocol as it is.
     * @return the exit code.
     * @throws EverbookException if there is no bug of that name.
     */
    public int run(final long firstSeed, final long seeds, final String planted) {
        if (!RuleLoader.isActive()) {
            return runWithRules(firstSeed, seeds, planted);
        }
        report.field("seed", firstSeed);
        final boolean isValid = planted == null ? verify(firstSeed, seeds) : hunt(firstSeed, seeds, planted);
        final String verdict = isValid ? "VALID" : "INVALID";
        report.line("%s", verdict);
        report.field("verdict", verdict).end();
        return isValid ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    /** Calls the copy of this class that sees the rules decide. */
    private int runWithRules(final long firstSeed, final long seeds, final String planted) {
        try {
            final Class<?> copy = new RuleLoader().loadClass(SimulationReport.class.getName());
            return (int) copy.getMethod("run", long.class, long.class, String.class).invoke(
                copy.getConstructor(Report.class, PrintWriter.class).newInstance(report, progress),
                firstSeed, seeds, planted);
        } catch (final ReflectiveOperationException ex) {
            throw ex.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(ex);
        }
    }

    private boolean verify(final long firstSeed, final long seeds) {
        final Campaign campaign = new Campaign(null);
        Campaign.Failure failure = null;
        while (failure == null && campaign.runs < seeds) {
            failure = campaign.runOnAllCpus(firstSeed + campaign.runs, Math.min(SEEDS_PER_LINE, seeds - campaign.runs));
            progress.printf("%d of %d seeds%n", campaign.runs, seeds).flush();
        }
        final Coverage coverage = campaign.coverage;
        final long simulated = TimeUnit.NANOSECONDS.toSeconds(campaign.ticks * World.TICK_NS);
        report.field("seeds", campaign.runs).field("simulatedSeconds", simulated)
            .line("%d seeds from %d, %d simulated seconds", campaign.runs, firstSeed, simulated);
        counts("faults", coverage.faults);
        counts("operatorActions", coverage.operatorActions);
        counts("transitions", coverage.transitions);
        counts("moneyCases", coverage.moneyCases);
        counts("outcomes", coverage.outcomes);
        counts("rules", coverage.rules());
        counts("checks", coverage.checks());
        report.field("neverSeen", coverage.neverSeen()).line("never seen: %s", coverage.neverSeen());
        if (failure != null) {
            final String repeat = "./everbook verify --simulate --seeds 1 --seed " + failure.seed();
            report.field("failure", fields(failure)).field("repeat", repeat).line("%s%n%s", failure, repeat);
        }
        return failure == null;
    }

    private boolean hunt(final long firstSeed, final long seeds, final String name) {
        final List<InjectedBug> bugs =
            Stream.of(InjectedBug.values()).filter(bug -> name.equals("all") || name.equals(bug.label())).toList();
        if (bugs.isEmpty()) {
            throw new EverbookException("--planted is '" + name + "'; with --simulate, expected all, or one of "
                + Stream.of(InjectedBug.values()).map(InjectedBug::label).toList());
        }
        final List<Map<String, Object>> results = new ArrayList<>();
        for (final InjectedBug bug : bugs) {
            final long startNs = System.nanoTime();
            final Campaign campaign = new Campaign(bug);
            final Campaign.Failure failure = campaign.runOnAllCpus(firstSeed, seeds);
            final long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            results.add(new TreeMap<>(Map.of("bug", bug.label(), "found", failure != null, "seeds", campaign.runs,
                "ms", ms, "failure", failure == null ? Map.of() : fields(failure))));
            report.line("%s, after %d seeds and %d ms: %s", bug.label(), campaign.runs, ms,
                failure == null ? "NOT FOUND" : bugs.size() == 1 ? failure : failure.message());
        }
        report.field("planted", results);
        return results.stream().allMatch(result -> result.get("found").equals(true));
    }

    private void counts(final String name, final Map<String, Long> counts) {
        report.field(name, counts).line("%s", name);
        counts.forEach((key, count) -> report.line("  %-36s %,13d", key, count));
    }

    private static Map<String, Object> fields(final Campaign.Failure failure) {
        return new TreeMap<>(Map.of("seed", failure.seed(), "check", failure.check().name(),
            "message", failure.message(), "steps", failure.steps(), "trace", failure.trace()));
    }
}
