package io.everbook.testkit.verify;

import io.everbook.cli.support.Report;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.scenario.Scenario;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs scenarios one after another, each with its own sites and clients, and reports the results. */
final class ScenarioRuns {
    private final List<Map<String, Object>> results = new ArrayList<>();
    private final Path directory;
    private final boolean keep;
    private final int rate;
    private final Long seed;
    private final Report report;
    private final PrintWriter live;

    /**
     * Prepares the runs.
     *
     * @param directory the directory for their files, or null for temporary directories.
     * @param keep whether to keep the files of successful runs.
     * @param rate commands per second.
     * @param seed the seed, or null for random seeds.
     * @param live receives a line for each injected fault.
     */
    ScenarioRuns(
        final Path directory, final boolean keep, final int rate, final Long seed, final Report report,
        final PrintWriter live) {
        this.directory = directory;
        this.keep = keep;
        this.rate = rate;
        this.seed = seed;
        this.report = report;
        this.live = live;
    }

    /**
     * Runs the scenarios.
     *
     * @return the exit code: 0 if every one is valid.
     */
    int run(final List<Scenario> scenarios) {
        for (final Scenario scenario : scenarios) {
            if (scenario.unavailable() != null) {
                unknown(scenario, "reason", scenario.unavailable());
                continue;
            }
            try {
                run(scenario);
            } catch (final RuntimeException e) {
                if (!RigException.caused(e)) {
                    throw e;
                }
                unknown(scenario, "rigFailure", e.getMessage());
            }
        }
        final Verdict verdict =
            Verdict.of(results.stream().map(result -> Verdict.valueOf((String) result.get("verdict"))).toList());
        report.field("scenarios", results).field("verdict", verdict.name()).end();
        return verdict.exitCode();
    }

    private void unknown(final Scenario scenario, final String key, final String cause) {
        print(scenario.label() + " is " + Verdict.UNKNOWN + ": " + cause);
        results.add(Map.of("scenario", scenario.label(), "verdict", Verdict.UNKNOWN.name(), key, cause));
    }

    private void run(final Scenario scenario) {
        final long before = results.stream().filter(result -> scenario.label().equals(result.get("scenario"))).count();
        final VerifyConfig config = new VerifyConfig(
            seed == null ? System.nanoTime() & 0xFFFF_FFFFL : seed + before, 0, List.of(), scenario.rate(rate),
            directory == null ? null : directory.resolve(scenario.label() + (before == 0 ? "" : "-" + before)),
            keep, null, scenario, scenario.isOnMap());
        final Workspace workspace = new Workspace("verify", config.directory());
        report.line("%s, seed %d", scenario.label(), config.seed());
        final Verdict verdict;
        try (Cleanup cleanup = new Cleanup(workspace);
            VerifyRun run = new VerifyRun(config, workspace, scenario.parts(config.rate()), cleanup, this::print)) {
            run.play(scenario.play());
            report(scenario, run, workspace);
            verdict = run.verdict();
        }
        // The mount points can be removed only now.
        if (verdict == Verdict.VALID && !keep) {
            workspace.removeFiles();
            workspace.removeTemporary();
        }
    }

    private void report(final Scenario scenario, final VerifyRun run, final Workspace workspace) {
        final Map<String, Object> result = new LinkedHashMap<>();
        result.put("scenario", scenario.label());
        result.put("verdict", run.verdict().name());
        result.putAll(run.separateVerdicts());
        result.put("seed", run.config().seed());
        result.put("sent", run.counts().sent());
        result.put("acknowledged", run.counts().acknowledged());
        result.put("unknown", run.counts().unknown());
        result.put("rpoRecords", run.checks().lost());
        result.put("faults", run.faults().countByKind());
        result.put("longestGapMs", run.faults().longestGapMsByKind());
        result.put("longestSilenceMs", run.outages());
        result.put("figures", run.figures());
        result.put("checked", checked(run));
        result.put("failures", run.tally().failures());
        results.add(result);
        print(scenario.label() + " has ended: " + run.separateVerdicts() + " " + run.tally().failures());
        report.line("  sent %,d, acknowledged %,d, lost %d, unknown %d; longest outage in ms %s", run.counts().sent(),
            run.counts().acknowledged(), run.checks().lost(), run.counts().unknown(),
            run.faults().longestGapMsByKind());
        if (!run.figures().isEmpty()) {
            report.line("  %s", run.figures());
        }
        run.tally().failures().forEach((invariant, what) -> report.line("  FAILED %s: %s", invariant, what));
        report.line("  %s%s", run.verdict(), run.verdict() == Verdict.VALID ? "" : ", files in " + workspace.disk());
    }

    private static Map<String, Long> checked(final VerifyRun run) {
        final Map<String, Long> checked = new LinkedHashMap<>();
        for (final Invariant invariant : Invariant.values()) {
            checked.put(invariant.name(), run.tally().checked(invariant));
        }
        return checked;
    }

    private void print(final String line) {
        live.println(line);
        live.flush();
    }
}
