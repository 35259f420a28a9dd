package io.everbook.testkit.verify;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.testkit.process.BuildOutput;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Performs one run for each injected bug and reports which check detected it. */
final class InjectedBugRuns {
    private static final String MAIN = "io.everbook.testkit.verify.FaultyVerify";
    private final List<Map<String, Object>> results = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private final List<String> options;
    private final Report report;

    /**
     * Prepares the runs.
     *
     * @param report the report to print on.
     */
    InjectedBugRuns(final List<String> options, final Report report) {
        this.options = options;
        this.report = report;
    }

    /**
     * Performs the runs.
     *
     * @param bugs the bugs to inject, one per run.
     * @return the exit code: 0 if every one was caught.
     */
    int run(final List<InjectedBug> bugs) {
        bugs.forEach(this::run);
        final Verdict verdict = Verdict.of(verdicts);
        report.line("");
        report.line("%-24s %-7s %8s  %s", "planted", "caught", "time, s", "by");
        results.forEach(result -> report.line("%-24s %-7s %8s  %s", result.get("planted"),
            (boolean) result.get("caught") ? "yes" : "NO", result.get("seconds"), result.get("by")));
        report.field("planted", results).field("verdict", verdict.name()).end();
        return verdict.exitCode();
    }

    private void run(final InjectedBug bug) {
        report.line("%s: %s", bug.label(), bug.words());
        final Path directory = directory();
        final List<String> arguments = new ArrayList<>(List.of(bug.name()));
        arguments.addAll(options);
        arguments.addAll(bug.options());
        arguments.addAll(List.of("--dir", directory.toString()));
        final List<String> lines = new ArrayList<>();
        final int exitCode = BuildOutput.REPLICATION.run(MAIN, arguments, lines::add);
        final JsonObject reported = lines.isEmpty() || !lines.get(lines.size() - 1).startsWith("{")
            ? new JsonObject() : JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
        final List<String> by = detectedBy(reported);
        final boolean caught = exitCode == ExitCode.CHECK_FAILED && !by.isEmpty();
        verdicts.add(caught ? Verdict.VALID : reported.has("rigFailure") ? Verdict.UNKNOWN : Verdict.INVALID);
        results.add(result(bug, caught, by, reported));
        report.line("  exit %d, %s", exitCode, caught ? "caught by " + by + ": " + first(reported) : "NOT caught");
        if (caught) {
            Workspace.remove(directory);
        }
    }

    private static Map<String, Object> result(
        final InjectedBug bug, final boolean caught, final List<String> by, final JsonObject reported) {
        final Map<String, Object> result = new LinkedHashMap<>();
        result.put("planted", bug.label());
        result.put("caught", caught);
        result.put("seconds", reported.has("seconds") ? reported.get("seconds").getAsLong() : -1);
        result.put("by", by);
        result.put("what", first(reported));
        result.put("seed", reported.has("seed") ? reported.get("seed").getAsLong() : -1);
        return result;
    }

    private static List<String> detectedBy(final JsonObject reported) {
        final List<String> by = new ArrayList<>();
        if (reported.has("detectedBy")) {
            reported.getAsJsonArray("detectedBy").forEach(invariant -> by.add(invariant.getAsString()));
        }
        return by;
    }

    private static String first(final JsonObject reported) {
        return detectedBy(reported).stream().findFirst().map(invariant -> reported.getAsJsonObject("failures")
            .getAsJsonArray(invariant).get(0).getAsString()).orElse("");
    }

    private static Path directory() {
        try {
            return Files.createTempDirectory("everbook-planted-");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create a directory for the run", e);
        }
    }
}
