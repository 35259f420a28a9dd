package io.everbook.testkit.bench.snapshot;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.cluster.SnapshotLatency;
import io.everbook.testkit.bench.support.Machine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * Implements {@code everbook bench snapshot}, which measures how long a snapshot pauses matching and how it affects the
 * response times of three sites.
 */
@Command(
    name = "snapshot",
    description = "Measure how long a snapshot pauses matching, compared with writing it on the matching thread. Then"
        + " measure its effect on the response times of three sites, compared with a standard Aeron Cluster snapshot.")
public final class SnapshotCommand implements Callable<Integer> {
    @Mixin
    private Report report;

    @Mixin
    private SnapshotOptions options;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory on the disk to measure (default: a temporary directory).")
    private Path parent;

    public SnapshotCommand() {
    }

    @Override
    public Integer call() throws IOException {
        options.check();
        final SnapshotResult figures = options.measure(parent);
        report.line("%s", figures);
        figures.described().forEach(report::field);
        final SnapshotLatency answers = options.answers();
        report.line("%s", answers);
        report.field("sites", answers.described());
        Machine.describe(report);
        report.end();
        return ExitCode.DONE;
    }
}
