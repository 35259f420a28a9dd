package io.everbook.testkit.bench;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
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
import java.util.regex.Pattern;

/**
 * {@code everbook bench engine}: the matching engine beside exchange-core and Parity on the same messages, each in a
 * process of its own with the same flags, one after the other, again and again. No figure counts unless all gave the
 * same answers.
 *
 * <p>The <em>core</em> is the engine's own books called directly, as the peers are; the <em>front door</em> is what
 * sites run: encoded commands in, encoded events out, from 1,000 sessions, with every check.
 */
@Command(
    name = "engine",
    description = "Races the engine with exchange-core and Parity on recorded flows and a wide book. Exit 1 if their "
        + "answers differ, if the engine allocates, or if it is slower than --floor.")
public final class EngineBenchCommand implements Callable<Integer> {
    private static final Pattern MADE_HERE = Pattern.compile("wide|(resting|levels|instruments)-[1-9]\\d{0,6}");
    /** Tables that grow take a few bytes a message, an object for each would take 16 and more. */
    private static final double MOST_BYTES = 4;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--flows", split = ",", paramLabel = "NAME",
        defaultValue = "normal,static,swing-25,swing-40,flash-crash,wide",
        description = "Recorded flows; or wide, a book of many levels; or resting-N, N orders at rest; or levels-N or "
            + "instruments-N, 100,000 orders on N levels a side or in N books (${DEFAULT-VALUE}).")
    private List<String> flows;

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "${env:EVERBOOK_DATA:-../shared/data}",
        description = "Where the recorded flows lie, in the folder flow (${DEFAULT-VALUE}).")
    private Path data;

    @Option(names = "--forks", defaultValue = "1", description = "Processes of each (${DEFAULT-VALUE}).")
    private int forks;

    @Option(names = "--rounds", defaultValue = "8",
        description = "How often each process plays a flow; the first half warms up (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--floor", defaultValue = "0", paramLabel = "RATIO",
        description = "The least rate of the front door, as a ratio to exchange-core's (${DEFAULT-VALUE}).")
    private double floor;

    @Option(names = "--save", paramLabel = "DIR",
        description = "For the results as JSON, and charts of them as SVG.")
    private Path results;

    private final Map<String, Map<String, Double>> rates = new LinkedHashMap<>();
    private final Map<String, Map<String, Double>> latencies = new LinkedHashMap<>();
    private long finished;

    /**
     * Creates the command.
     */
    public EngineBenchCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--forks", "--rounds");
        OptionRange.within(spec, 0, Integer.MAX_VALUE, "--floor");
        Machine.describe(report);
        report.field("flags", EngineBenchmark.FLAGS);
        report.line("Each in a process of its own with %s", String.join(" ", EngineBenchmark.FLAGS));
        final Map<String, Object> figures = new LinkedHashMap<>();
        boolean passed = true;
        try (Progress progress =
            Progress.of("processes", (long) flows.size() * forks * EngineBenchmark.ENTRANTS.size())) {
            for (final String flow : flows) {
                final EngineBenchmark race = new EngineBenchmark(place(flow), rounds, () -> progress.at(++finished));
                race.run(forks);
                race.tell(flow, report);
                figures.put(flow, race.described());
                draw(flow, race);
                passed &= race.isAgreed() && race.ownBytes() < MOST_BYTES && race.frontDoorRatio() >= floor;
            }
        }
        if (results != null) {
            save(figures);
        }
        report.field("flows", figures).field("passed", passed).end();
        return passed ? ExitCode.DONE : ExitCode.CHECK_FAILED;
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
        final Map<String, Object> told = new LinkedHashMap<>(Machine.facts());
        told.put("flags", EngineBenchmark.FLAGS);
        told.put("flows", figures);
        Files.writeString(results.resolve("engine.json"), Report.toJson(told) + "\n");
        Files.writeString(results.resolve("engine-throughput.svg"), BarChart.draw(
            "Million messages a second, one thread", rates, EngineBenchmark.ENTRANTS, "%.1f"));
        Files.writeString(results.resolve("engine-latency.svg"), BarChart.draw(
            "Nanoseconds of service a message, flow " + flows.get(0), latencies, EngineBenchmark.ENTRANTS, "%.0f"));
    }

    private String place(final String flow) {
        if (MADE_HERE.matcher(flow).matches()) {
            return flow;
        }
        final Path file = data.resolve("flow").resolve(flow + ".csv.gz");
        if (!Files.isReadable(file)) {
            throw new EverbookException("there is no recorded flow " + file.toAbsolutePath().normalize()
                + "; name the folder with --data or EVERBOOK_DATA, or race on --flows wide");
        }
        return file.toString();
    }
}
