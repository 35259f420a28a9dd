package io.everbook.testkit.bench.engine;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.testkit.demo.FailoverRun;
import io.everbook.testkit.process.BuildOutput;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Benchmarks all engines on one flow. In each fork the engines run in turn, each in its own JVM. */
final class EngineBenchmark {
    static final String CORE = "core";
    static final String FULL_PATH = "front-door";
    static final String EXCHANGE_CORE = "exchange-core";
    static final List<String> ENTRANTS = List.of(CORE, FULL_PATH, EXCHANGE_CORE, "exchange-core-door", "parity");
    /** The heap is pre-touched, because page faults would otherwise penalise the engines that allocate. */
    static final List<String> FLAGS = List.of("-Xms3g", "-Xmx3g", "-Xmn1g", "-XX:+AlwaysPreTouch", "-XX:+UseSerialGC",
        "-XX:MarkSweepAlwaysCompactCount=1", "-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints");

    private static final String MAIN = "io.everbook.jmh.engine.BenchmarkFork";
    private static final String STAGES = "stages";
    private static final String STAGES_NS = "stagesNs";
    private static final String RESPONSE_NS = "responseNs";
    private static final String BYTES_PER_ORDER = "bytesPerOrder";
    private static final List<String> PERCENTILES = List.of("p50Ns", "p99Ns", "p999Ns");
    static final double MILLION = 1e6;
    private static final double THOUSANDTHS = 1e3;

    private final Map<String, List<JsonObject>> results = new LinkedHashMap<>();
    private final String flow;
    private final int rounds;
    private final Consumer<String> onStart;

    EngineBenchmark(final String flow, final int rounds, final Consumer<String> onStart) {
        this.flow = flow;
        this.rounds = rounds;
        this.onStart = onStart;
        ENTRANTS.forEach(entrant -> results.put(entrant, new ArrayList<>()));
    }

    void run(final int forks) {
        for (int fork = 0; fork < forks; fork++) {
            results.forEach((entrant, trials) -> {
                onStart.accept(entrant);
                trials.add(trial(entrant));
            });
        }
    }

    private JsonObject trial(final String entrant) {
        final List<String> lines = new ArrayList<>();
        final String last = entrant.equals(FULL_PATH) && results.get(entrant).isEmpty() ? STAGES : "";
        final int exitCode = BuildOutput.BENCHMARKS.run(
            MAIN, List.of(entrant, flow, Integer.toString(rounds), last), lines::add, FLAGS.toArray(String[]::new));
        if (exitCode != ExitCode.DONE || lines.isEmpty()) {
            throw new EverbookException(entrant + " did not finish " + flow + ": exit " + exitCode);
        }
        return JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
    }

    /** Returns whether all engines produced the same output in every fork. */
    boolean isAgreed() {
        return results.values().stream().flatMap(List::stream)
            .map(trial -> trial.get("sha256").getAsString()).distinct().count() == 1;
    }

    /** Returns the bytes allocated per message by the core or the full command path, whichever is larger. */
    double ownBytes() {
        return Math.max(median(CORE, "bytesPerMessage"), median(FULL_PATH, "bytesPerMessage"));
    }

    double fullPathRatio() {
        return ratio(FULL_PATH);
    }

    /** Returns the median of one result field for each engine. */
    Map<String, Double> medians(final String field, final double unit) {
        final Map<String, Double> medians = new LinkedHashMap<>();
        ENTRANTS.forEach(entrant -> medians.put(entrant, median(entrant, field) / unit));
        return medians;
    }

    private double median(final String entrant, final String field) {
        return median(entrant, trial -> trial.get(field).getAsDouble());
    }

    private double median(final String entrant, final ToDoubleFunction<JsonObject> figure) {
        return FailoverRun.median(results.get(entrant).stream().mapToDouble(figure).toArray());
    }

    /** The median of the ratios to exchange-core in the same fork. */
    private double ratio(final String entrant) {
        final double[] ratios = new double[results.get(entrant).size()];
        for (int fork = 0; fork < ratios.length; fork++) {
            ratios[fork] = results.get(entrant).get(fork).get("perSecond").getAsDouble()
                / results.get(EXCHANGE_CORE).get(fork).get("perSecond").getAsDouble();
        }
        return FailoverRun.median(ratios);
    }

    void report(final String name, final Report report) {
        final JsonObject any = results.get(CORE).get(0);
        report.line("");
        report.line("%s (%s): %,d messages, %,d reports, %s", name, flow.equals(name) ? "generated" : flow,
            any.get("messages").getAsLong(), any.get("lines").getAsLong(),
            isAgreed() ? "all hashes equal" : "HASHES DIFFER");
        report.line("%-18s %7s %6s %10s %7s %7s %8s %12s",
            "", "M/s", "ratio", "bytes/msg", "p50 ns", "p99 ns", "p99.9 ns", "bytes/order");
        ENTRANTS.forEach(entrant -> report.line("%-18s %7.2f %6.2f %10.1f %7.0f %7.0f %8.0f %12s", entrant,
            median(entrant, "perSecond") / MILLION, ratio(entrant), median(entrant, "bytesPerMessage"),
            median(entrant, "p50Ns"), median(entrant, "p99Ns"), median(entrant, "p999Ns"),
            any.has(BYTES_PER_ORDER) ? Math.round(median(entrant, BYTES_PER_ORDER)) : "-"));
        reportResponses(report);
        report.line("Time of the full command path by stage, ns: %s", stages());
    }

    private void reportResponses(final Report report) {
        report.line("Response time in µs by arrival rate in messages per second: p50 / p99.9");
        ENTRANTS.forEach(entrant -> report.line("%-18s %s", entrant, messageRates().stream()
            .map(rate -> String.format(Locale.ROOT, "%,d: %,.1f / %,.0f", Integer.parseInt(rate),
                response(entrant, rate, "p50Ns") / THOUSANDTHS, response(entrant, rate, "p999Ns") / THOUSANDTHS))
            .collect(Collectors.joining("   "))));
    }

    private Set<String> messageRates() {
        return results.get(CORE).get(0).getAsJsonObject(RESPONSE_NS).keySet();
    }

    private double response(final String entrant, final String rate, final String percentile) {
        return median(entrant,
            trial -> trial.getAsJsonObject(RESPONSE_NS).getAsJsonObject(rate).get(percentile).getAsDouble());
    }

    private Map<String, Long> stages() {
        final Map<String, Long> stages = new LinkedHashMap<>();
        results.get(FULL_PATH).get(0).getAsJsonObject(STAGES_NS).entrySet()
            .forEach(stage -> stages.put(stage.getKey(), Math.round(stage.getValue().getAsDouble())));
        return stages;
    }

    Map<String, Object> described() {
        final Map<String, Object> described = new LinkedHashMap<>();
        described.put("source", flow);
        described.put("hashesEqual", isAgreed());
        described.put("sha256", results.get(CORE).get(0).get("sha256").getAsString());
        described.put("timerNs", median(CORE, "timerNs"));
        ENTRANTS.forEach(entrant -> described.put(entrant, figures(entrant)));
        described.put(STAGES_NS, stages());
        return described;
    }

    private Map<String, Object> figures(final String entrant) {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("perSecond", Math.round(median(entrant, "perSecond")));
        figures.put("ratio", Math.round(ratio(entrant) * THOUSANDTHS) / THOUSANDTHS);
        figures.put("bytesPerMessage", Math.round(median(entrant, "bytesPerMessage") * THOUSANDTHS) / THOUSANDTHS);
        PERCENTILES.forEach(percentile -> figures.put(percentile, median(entrant, percentile)));
        final Map<String, Object> responses = new LinkedHashMap<>();
        messageRates().forEach(rate -> responses.put(rate, PERCENTILES.stream().collect(
            Collectors.toMap(percentile -> percentile, percentile -> response(entrant, rate, percentile)))));
        figures.put(RESPONSE_NS, responses);
        if (results.get(entrant).get(0).has(BYTES_PER_ORDER)) {
            figures.put(BYTES_PER_ORDER, Math.round(median(entrant, BYTES_PER_ORDER)));
        }
        return figures;
    }
}
