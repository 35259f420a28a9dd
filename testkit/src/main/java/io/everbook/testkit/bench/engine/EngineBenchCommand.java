package io.everbook.testkit.bench.engine;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.support.Machine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Implements {@code everbook bench engine}, which compares the matching engine with exchange-core and Parity. The
 * engines process the same messages in turn, each in its own JVM with the same options. The results are valid only if
 * all engines produce the same output.
 *
 *
 * <p>{@code core} is the engine's order books called directly, as the other engines are. {@code front-door} is the full
 * command path that sites run: encoded commands and events, 1,000 sessions and all checks.
 */
@Command(
    name = "engine",
    description = "Compare the engine with exchange-core and Parity on generated and recorded flows. Exits with 1 if"
        + " their outputs differ, or if the engine allocates memory or is slower than --floor.")
public final class EngineBenchCommand implements Callable<Integer> {
    /** Growing tables allocate a few bytes per message, whereas one object per message would take 16 or more. */
    private static final double MOST_BYTES = 4;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--flows", split = ",", paramLabel = "NAME",
        defaultValue = "trading,goog,normal,wide",
        description = "Flows to run. Generated: trading (frequent trades), wide (many price levels), resting-N (N"
            + " resting orders), levels-N (100,000 orders on N levels per side) or instruments-N (100,000 orders in N"
            + " books). Recorded: goog (a real day on NASDAQ) or the name of another flow in --data. Default:"
            + " ${DEFAULT-VALUE}, without those whose file is missing.")
    private List<String> flows;

    @Mixin
    private FlowFiles files;

    @Option(names = "--forks", paramLabel = "N", defaultValue = "1",
        description = "Number of JVM forks per engine (default: ${DEFAULT-VALUE}).")
    private int forks;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "8",
        description = "Rounds per fork; the first half are warm-up rounds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--floor", defaultValue = "0", paramLabel = "RATIO",
        description = "Minimum throughput of the full command path, as a ratio to exchange-core (default:"
            + " ${DEFAULT-VALUE}).")
    private double floor;

    @Option(names = "--save", paramLabel = "DIR",
        description = "Directory in which to save the results as JSON and as SVG charts.")
    private Path results;

    private final Map<String, Map<String, Double>> rates = new LinkedHashMap<>();
    private final Map<String, Map<String, Double>> latencies = new LinkedHashMap<>();
    private long started;

    public EngineBenchCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--forks", "--rounds");
        OptionRange.within(spec, 0, Integer.MAX_VALUE, "--floor");
        final Map<String, String> sources = selectFlows();
        Machine.describe(report);
        report.field("flags", EngineBenchmark.FLAGS);
        report.line("Each engine runs in its own JVM with %s", String.join(" ", EngineBenchmark.FLAGS));
        final Map<String, Object> figures = new LinkedHashMap<>();
        boolean passed = true;
        for (final String flow : sources.keySet()) {
            final EngineBenchmark race =
                new EngineBenchmark(sources.get(flow), rounds, engine -> showProgress(flow, engine, sources.size()));
            race.run(forks);
            race.report(flow, report);
            figures.put(flow, race.described());
            draw(flow, race);
            passed &= race.isAgreed() && race.ownBytes() < MOST_BYTES && race.fullPathRatio() >= floor;
        }
        if (results != null) {
            save(figures);
        }
        report.field("flows", figures).field("passed", passed).end();
        return passed ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    /** Returns the source of each flow to run. Only a default flow may be missing, and the report then names it. */
    Map<String, String> selectFlows() {
        final boolean isDefault = !spec.commandLine().getParseResult().hasMatchedOption("--flows");
        final Map<String, String> sources = new LinkedHashMap<>();
        final Map<String, String> skipped = new LinkedHashMap<>();
        for (final String flow : flows) {
            if (isDefault && files.isMissing(flow)) {
                skipped.put(flow, files.whyMissing(flow));
                report.line("Skipping the flow %s: %s", flow, skipped.get(flow));
            } else {
                sources.put(flow, files.find(flow));
            }
        }
        report.field("skipped", skipped);
        return sources;
    }

    private void draw(final String flow, final EngineBenchmark race) {
        rates.put(flow, race.medians("perSecond", EngineBenchmark.MILLION));
        if (latencies.isEmpty()) {
            latencies.put("p50", race.medians("p50Ns", 1));
            latencies.put("p99", race.medians("p99Ns", 1));
            latencies.put("p99.9", race.medians("p999Ns", 1));
        }
    }

    private void save(final Map<String, Object> figures) throws IOException {
        Files.createDirectories(results);
        final Map<String, Object> fields = new LinkedHashMap<>(Machine.facts());
        fields.put("flags", EngineBenchmark.FLAGS);
        fields.put("flows", figures);
        Files.writeString(results.resolve("engine.json"), Report.toJson(fields) + "\n");
        Files.writeString(results.resolve("engine-throughput.svg"), BarChart.draw(
            "Million messages per second, one thread", rates, EngineBenchmark.ENTRANTS, "%.1f"));
        Files.writeString(results.resolve("engine-latency.svg"), BarChart.draw(
            "Service time per message in ns, flow " + flows.get(0), latencies, EngineBenchmark.ENTRANTS, "%.0f"));
    }

    private void showProgress(final String flow, final String engine, final int flowCount) {
        spec.commandLine().getErr().printf("process %d of %d: %s on the flow %s%n",
            ++started, (long) flowCount * forks * EngineBenchmark.ENTRANTS.size(), engine, flow).flush();
    }
}
