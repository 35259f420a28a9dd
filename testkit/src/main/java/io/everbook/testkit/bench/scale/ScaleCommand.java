package io.everbook.testkit.bench.scale;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.process.Workspace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code everbook bench scale}: measures how the cost of a command depends on the size of the exchange, and checks
 * that no record is too large.
 */
@Command(
    name = "scale",
    description = "Run large sweeps, auctions and tables at one size and at ten times that size, then measure the"
        + " memory and the restart time of a large venue. Exits with 1 if a record exceeds 4 MiB, or if the state"
        + " differs after the restart.")
public final class ScaleCommand implements Callable<Integer> {
    private static final int FACTOR = 10;
    private static final long WARM_UP_CPU_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String ROW = "%-16s %9s %-8s %9s %9s %6s %11s %14s  %s";

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--only", split = ",", paramLabel = "CASE", completionCandidates = Names.class,
        description = "Run only these cases: ${COMPLETION-CANDIDATES} (default: all).")
    private List<String> only;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
        description = "Measured runs at each size (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--scale", paramLabel = "FACTOR", defaultValue = "1",
        description = "Factor by which to multiply every size (default: ${DEFAULT-VALUE}).")
    private double scale;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory for the journals (default: a temporary directory).")
    private Path directory;

    private boolean passed = true;

    public ScaleCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--rounds", "--scale");
        OptionRange.within(spec, 0, 100, "--scale");
        final List<String> selected = selected();
        Machine.describe(report);
        final Workspace workspace = new Workspace("bench-scale", directory);
        try {
            final Map<String, Object> cases = new LinkedHashMap<>();
            report.field("cases", cases);
            for (final ScaleCase each : ScaleCases.all()) {
                if (selected.contains(each.name())) {
                    if (cases.isEmpty()) {
                        report.line(ROW, "case", "size", "unit", "ns/unit", "at 10x", "ratio", "longest ms",
                            "largest bytes", "result");
                    }
                    cases.put(each.name(), measure(each, workspace.site(each.name())));
                }
            }
            if (selected.contains(LargeVenue.NAME)) {
                report.field(LargeVenue.NAME, measureVenue(workspace));
            }
        } finally {
            workspace.removeFiles();
            workspace.removeTemporary();
            workspace.removeMemory();
        }
        report.field("passed", passed).end();
        return passed ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private List<String> selected() {
        final List<String> known = Names.all();
        final List<String> selected = only == null ? known : only;
        for (final String name : selected) {
            if (!known.contains(name)) {
                throw new ParameterException(spec.commandLine(),
                    "--only: there is no case '" + name + "'. Choose from " + String.join(", ", known) + '.');
            }
        }
        return selected;
    }

    private Map<String, Object> measure(final ScaleCase each, final Path files) {
        final int size = (int) Math.ceil(each.size() * scale);
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("unit", each.unit());
        try {
            final ScaleResult result = run(each, files, size, fields);
            fields.put("small", result.small().described());
            fields.put("large", result.large().described());
            fields.put("ratio", result.ratio());
            fields.put("longestRecordCpuMs", result.longestRecordCpuMs());
            fields.put("largestRecordBytes", result.largestRecordBytes());
            report.line(ROW, each.name(), size, each.unit(), Math.round(result.small().cpuNsPerUnit()),
                Math.round(result.large().cpuNsPerUnit()), "%.2f".formatted(result.ratio()),
                "%.1f".formatted(result.longestRecordCpuMs()), result.largestRecordBytes(),
                conclude(fields, ScaleResult.recordFailures(result.largestRecordBytes())));
        } catch (final EverbookException e) {
            report.line("%-16s %s", each.name(), conclude(fields, List.of(e.getMessage())));
        }
        return fields;
    }

    /** Uncompiled code would slow the small size most and flatter the ratio, so the JVM warms up first. */
    private ScaleResult run(final ScaleCase each, final Path files, final int size, final Map<String, Object> fields) {
        final List<ScaleCase.Run> small = new ArrayList<>();
        final List<ScaleCase.Run> large = new ArrayList<>();
        try (Progress progress = Progress.of(each.name(), rounds + 1L)) {
            final long startNs = RecordTimer.cpuNs();
            fields.put("firstWarmUp", ScaleResult.described(each.run(files, FACTOR * size)));
            while (RecordTimer.cpuNs() - startNs < WARM_UP_CPU_NS * Math.min(1, scale)) {
                each.run(files, FACTOR * size);
            }
            each.run(files, size);
            for (int round = 1; round <= rounds; round++) {
                progress.at(round);
                large.add(each.run(files, FACTOR * size));
                small.add(each.run(files, size));
            }
            progress.at(rounds + 1L);
        }
        return new ScaleResult(new ScaleResult.AtSize(size, small), new ScaleResult.AtSize(FACTOR * size, large));
    }

    private Map<String, Object> measureVenue(final Workspace workspace) throws IOException {
        final Map<String, Long> values = new LinkedHashMap<>();
        final List<String> failures = new ArrayList<>();
        try {
            LargeVenue.measure(workspace, scale, (key, value) -> {
                values.put(key, value);
                if (!key.startsWith("hash")) {
                    report.line("%-16s %-28s %,14d", LargeVenue.NAME, key, value);
                }
            });
            failures.addAll(ScaleResult.recordFailures(values.get("largestRecordBytes")));
            if (!values.remove("hash").equals(values.remove("hashAfterRestart"))) {
                failures.add("the state differs after the restart");
            }
        } catch (final EverbookException e) {
            failures.add(e.getMessage());
        }
        final Map<String, Object> fields = new LinkedHashMap<>(values);
        report.line("%-16s %s", LargeVenue.NAME, conclude(fields, failures));
        return fields;
    }

    /** Records the outcome of a case, and returns it as text. */
    private String conclude(final Map<String, Object> fields, final List<String> failures) {
        fields.put("failures", failures);
        passed &= failures.isEmpty();
        return failures.isEmpty() ? "ok" : "FAILED: " + String.join(", ", failures);
    }

    /** The values of {@code --only}. */
    static final class Names implements Iterable<String> {
        static List<String> all() {
            return Stream.concat(ScaleCases.all().stream().map(ScaleCase::name), Stream.of(LargeVenue.NAME)).toList();
        }

        @Override
        public Iterator<String> iterator() {
            return all().iterator();
        }
    }
}
