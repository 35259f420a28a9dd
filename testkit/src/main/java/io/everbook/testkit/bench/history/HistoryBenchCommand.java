package io.everbook.testkit.bench.history;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testing.Postgres;
import io.everbook.testkit.bench.cluster.HistoryRate;
import io.everbook.testkit.bench.support.FreshMemory;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReleasedBuild;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Implements {@code everbook bench history}. {@code docs/internals/benchmarks.md} describes the method. */
@Command(name = "history",
    description = "Measure the history writer and history pages with a private PostgreSQL, and a gateway's reading.")
public final class HistoryBenchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--only", paramLabel = "PART",
        description = "Run only one part: writer or pages. The writer's figures for the sites and a gateway are"
            + " deprecated: use 'bench venue'.")
    private String only;

    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "15",
        description = "Seconds of the sites' warm-up, and of the writer's live load (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--records", paramLabel = "N", defaultValue = "2000000",
        description = "Records that the writer stores; the second half is timed (default: ${DEFAULT-VALUE}).")
    private int records;

    @Option(names = "--against", paramLabel = "JAR",
        description = "Also run the writer of a release's everbook.jar, compare the rows, and migrate its database.")
    private Path against;

    @Option(names = "--rows", paramLabel = "N", defaultValue = "10000000",
        description = "Rows of the larger tables; the smaller ones have a tenth (default: ${DEFAULT-VALUE}).")
    private int rows;

    public HistoryBenchCommand() {
    }

    @Override
    public Integer call() throws IOException, SQLException {
        OptionRange.positive(spec, "--seconds");
        OptionRange.within(spec, 20_000, Integer.MAX_VALUE, "--rows", "--records");
        if (against != null && ReleasedBuild.siteJava(new JavaCommand(), against).isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--against must be an everbook.jar, not " + against);
        }
        if (only != null && !only.matches("writer|pages")) {
            throw new ParameterException(spec.commandLine(), "--only must be writer or pages, not " + only);
        }
        if (!Postgres.isInstalled()) {
            throw new EverbookException("bench history needs PostgreSQL: install the package postgresql");
        }
        Machine.describe(report);
        final boolean passed = "pages".equals(only) || measureWriter();
        if (!"writer".equals(only)) {
            measurePages();
        }
        report.field("passed", passed).end();
        return passed ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private boolean measureWriter() throws IOException {
        FreshMemory.touch();
        final HistoryRate run = new HistoryRate(seconds, records, against, spec.commandLine().getErr());
        final Map<String, Object> figures = run.measure();
        figures.forEach((name, value) -> report.line("%-22s %s", name, value));
        report.field("writer", figures);
        return run.hasPassed();
    }

    private void measurePages() throws SQLException {
        final List<PageTimes.Result> pages = new PageTimes(rows).measure(spec.commandLine().getErr());
        report.field("smallRows", rows / PageTimes.GROWTH).field("largeRows", rows).field("pages", pages);
        pages.forEach(each -> report.line("%-15s %6.2f ms with %,d rows, %6.2f ms with %,d rows, ratio %.2f",
            each.page(), each.smallMs(), rows / PageTimes.GROWTH, each.largeMs(), rows, each.ratio()));
    }
}
