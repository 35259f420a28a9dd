package io.everbook.testkit.verify;

import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.testkit.process.BuildOutput;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Implements {@code everbook verify --engine}, which compares the matching engine with the reference engine on random
 * commands. A child process runs the comparison, and this class reports its results.
 */
final class EngineComparison {
    private static final String MAIN = "io.everbook.engine.reference.EngineVerification";
    private static final String CHECK = "check ";

    private final Report report;
    private final PrintWriter err;
    private final Map<String, Long> met = new TreeMap<>();
    private final Map<String, Long> rare = new LinkedHashMap<>();
    private final List<String> failure = new ArrayList<>();

    EngineComparison(final Report report, final PrintWriter err) {
        this.report = report;
        this.err = err;
    }

    int run(final long commands, final long seed, final boolean hostile) {
        report.line("%,d commands, seed %d", commands, seed);
        final long startNs = System.nanoTime();
        final int exitCode;
        try (Progress progress = report.progress("commands", commands)) {
            exitCode = BuildOutput.ENGINE.run(
                MAIN, List.of(Long.toString(commands), Long.toString(seed), Boolean.toString(hostile)),
                line -> onLine(line, progress));
        }
        final double seconds = (System.nanoTime() - startNs) / 1e9;
        final boolean reported = !met.isEmpty() || !failure.isEmpty();
        report.field("seed", seed).field("commands", commands).field("commandsPerSecond", (long) (commands / seconds))
            .field("differences", failure.isEmpty() ? 0 : 1).field("invariants", invariants()).field("met", met)
            .field("rare", rare).field("seconds", Math.round(seconds));
        met.forEach((what, count) -> report.line("%,14d  %s", count, what));
        rare.forEach((what, count) -> report.line("insufficient coverage: %s occurred %d times", what, count));
        failure.forEach(err::println);
        err.flush();
        return end(!reported ? Verdict.UNKNOWN : exitCode == 0 ? Verdict.VALID : Verdict.INVALID);
    }

    private int end(final Verdict verdict) {
        report.line("%s: %s", verdict, failure.isEmpty() ? "no difference" : failure.get(0));
        report.field("verdict", verdict.name()).end();
        return verdict.exitCode();
    }

    private void onLine(final String line, final Progress progress) {
        final String[] words = line.split("\t", 3);
        switch (words[0]) {
            case "played" -> progress.at(Long.parseLong(words[1]));
            case "count" -> met.put(words[2], Long.parseLong(words[1]));
            case "rare" -> rare.put(words[2], Long.parseLong(words[1]));
            case "failure" -> failure.add(words[2]);
            default -> err.println(line);
        }
    }

    /** Counts the checks of each invariant. A difference ends the run and is reported in full. */
    private Map<String, Map<String, Long>> invariants() {
        final Map<String, Map<String, Long>> invariants = new TreeMap<>();
        met.forEach((what, count) -> {
            if (what.startsWith(CHECK)) {
                invariants.computeIfAbsent(what.substring(CHECK.length()).split(" ")[0], id -> zero())
                    .merge("checked", count, Long::sum);
            }
        });
        return invariants;
    }

    private static Map<String, Long> zero() {
        return new LinkedHashMap<>(Map.of("checked", 0L, "violated", 0L));
    }
}
