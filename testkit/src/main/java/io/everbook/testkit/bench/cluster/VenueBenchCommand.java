package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testing.Postgres;
import io.everbook.testkit.bench.cluster.SustainedLoad.Cost;
import io.everbook.testkit.bench.cluster.VenueRun.Result;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReleasedBuild;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** Implements {@code everbook bench venue}. {@code docs/internals/benchmarks.md} describes the method. */
@Command(name = "venue",
    description = "Measure three sites, a gateway and the history writer with a private PostgreSQL, all at once.")
public final class VenueBenchCommand implements Callable<Integer> {
    private static final int ATTEMPTS = 3;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    /** A gateway's checkpoint takes seconds of CPU time about every two minutes, which a shorter run hits or misses. */
    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "120",
        description = "Duration of each measurement (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "300",
        description = "Longest wait for the JIT compilers to settle before each (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--against", paramLabel = "JAR",
        description = "Also measure the venue of a release's everbook.jar, and report the ratios to it.")
    private Path against;

    public VenueBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--seconds");
        OptionRange.positive(spec, "--warm-up");
        if (against != null && ReleasedBuild.siteJava(new JavaCommand(), against).isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--against must be an everbook.jar, not " + against);
        }
        if (!Postgres.isInstalled()) {
            throw new EverbookException("bench venue needs PostgreSQL: install the package postgresql");
        }
        Machine.describe(report);
        final StepLog progress = new StepLog(spec.commandLine().getErr());
        final Result own = run(null, progress);
        final Result other = against == null ? null : run(against, progress);
        report.field("everbook", describe("This build", own));
        if (other != null) {
            report.field("against", describe("The other build", other));
            compare(own, other);
        }
        report.end();
        return ExitCode.DONE;
    }

    private Result run(final Path jar, final StepLog progress) {
        for (int attempt = 1; true; attempt++) {
            try {
                return new VenueRun(jar, warmUpSeconds, seconds, progress).measure();
            } catch (final ElectionException ex) {
                if (attempt == ATTEMPTS) {
                    throw ex;
                }
                progress.accept(ex.getMessage() + "; starting again");
            }
        }
    }

    private Map<String, Object> describe(final String build, final Result result) {
        final Map<String, Object> figures = new LinkedHashMap<>();
        report.line("%n%-40s %12s  %s", build, "commands/s", "CPU microseconds per command");
        describe(figures, "full", "with the full history", result.full());
        describe(figures, "fills", "storing only orders with a fill", result.fills());
        describe(figures, "group", "the same, gateway for 10 % of sessions", result.group());
        describe(figures, "sites", "three sites with two readers", result.sites());
        report.line("  A command takes %d bytes in the full history, and %d on the way to each reader.",
            result.databaseBytes(), result.sentBytes());
        if (!result.hasSettled()) {
            report.line("  The JIT compilers had not settled, so results are low; raise --warm-up.");
        }
        figures.put("databaseBytesPerCommand", result.databaseBytes());
        figures.put("sentBytesPerCommand", result.sentBytes());
        figures.put("jitSettled", result.hasSettled());
        return figures;
    }

    private void describe(final Map<String, Object> figures, final String key, final String label, final Cost cost) {
        if (cost != null) {
            report.line("  %-38s %,12.0f  %.1f %s", label, cost.perSecond(), cost.totalUs(), cost.cpuUs());
            figures.put(key, Map.of("perSecond", Math.round(cost.perSecond()), "cpuUs", cost.cpuUs(),
                "totalCpuUs", Timed.rounded(cost.totalUs())));
        }
    }

    private void compare(final Result own, final Result other) {
        report.line("%nRatios to the other build");
        ratio("cpuRatio", "CPU time with the full history", own.full().totalUs(), other.full().totalUs());
        ratio("fillsCpuRatio", "the same, only orders with a fill", own.fills().totalUs(), other.full().totalUs());
        ratio("rateRatio", "rate with the full history", own.full().perSecond(), other.full().perSecond());
        ratio("sitesRateRatio", "rate of three sites with two readers", own.sites().perSecond(),
            other.sites().perSecond());
        ratio("groupCpuRatio", "CPU time, gateway for 10 % of sessions", own.group().cpuUs().get(VenueRun.GATEWAY),
            other.full().cpuUs().get(VenueRun.GATEWAY));
    }

    private void ratio(final String key, final String label, final double own, final double other) {
        report.line("  %-38s %12.2f", label, own / other);
        report.field(key, Timed.rounded(own / other));
    }
}
