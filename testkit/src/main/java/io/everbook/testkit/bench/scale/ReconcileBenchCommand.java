package io.everbook.testkit.bench.scale;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Workspace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** {@code everbook bench reconcile} measures how the time and memory of {@code reconcile} grow with the balances. */
@Command(name = "reconcile",
    description = "Measure the time and memory of 'everbook reconcile' with a tenth of --balances and with all.")
public final class ReconcileBenchCommand implements Callable<Integer> {
    private static final int FACTOR = 10;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--balances", paramLabel = "N", defaultValue = "10000000",
        description = "Balances in the larger exchange, four per account (default: ${DEFAULT-VALUE}).")
    private int balances;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory for the journal and snapshots (default: a temporary directory).")
    private Path directory;

    private record Result(long balances, long wallMs, long cpuMs, long peakResidentMb) {
    }

    public ReconcileBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.within(spec, FACTOR, 60_000_000, "--balances");
        Machine.describe(report);
        final Workspace workspace = new Workspace("bench-reconcile", directory);
        try {
            final Result small = measure(workspace.site("small"), balances / FACTOR);
            final Result large = measure(workspace.site("large"), balances);
            final double ratio = Timed.rounded(large.wallMs() / (double) small.wallMs());
            report.line("%d times the balances take %.1f times as long.", FACTOR, ratio);
            report.field("runs", List.of(small, large)).field("timeRatio", ratio).end();
        } finally {
            workspace.removeFiles();
            workspace.removeTemporary();
            workspace.removeMemory();
        }
        return ExitCode.DONE;
    }

    private Result measure(final Path exchange, final int count) {
        run(exchange.toString(), Integer.toString(count));
        final long startNs = System.nanoTime();
        final String output = run(exchange.toString());
        final long wallMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        final Result result = new Result(
            number(output, "\"balances\":"), wallMs, number(output, "cpuMs="), number(output, "VmHWM:") >> 10);
        report.line("%,11d balances: %,d ms, %,d ms of CPU, peak resident memory %,d MiB",
            result.balances(), wallMs, result.cpuMs(), result.peakResidentMb());
        return result;
    }

    /** Uses the heap settings of the start script. */
    private static String run(final String... arguments) {
        return SystemCommand.run(
            new JavaCommand().flag("-XX:+UseSerialGC").flag("-Xmn32m").flag("-XX:InitialRAMPercentage=12")
                .of(ReconcileProcess.class.getName(), arguments).toArray(String[]::new));
    }

    private static long number(final String output, final String label) {
        return Pattern.compile(label + "\\s*(\\d+)").matcher(output).results()
            .mapToLong(match -> Long.parseLong(match.group(1))).findFirst().orElse(-1);
    }
}
