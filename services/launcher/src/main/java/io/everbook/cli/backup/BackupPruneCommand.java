package io.everbook.cli.backup;

import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code everbook backup prune} deletes the old part of a backup. */
@Command(
    name = "prune",
    description = "Delete the objects that a restore to the last days does not need. Verifies the rest first, and"
        + " exits with 1 without deleting anything if that fails, or if there is no default branch.")
final class BackupPruneCommand implements Callable<Integer> {
    private static final long MAX_DAYS = 36_500;

    @Spec
    private CommandSpec spec;

    @Mixin
    private CheckOptions options;

    @Option(names = "--keep-days", paramLabel = "DAYS", required = true,
        description = "Period before the backup's last record that stays restorable.")
    private long keepDays;

    @Mixin
    private Report report;

    @Override
    public Integer call() {
        OptionRange.within(spec, 0, MAX_DAYS, "--keep-days");
        return options.run(report, null, (backup, scratch) -> {
            final Pruning.Result result = backup.prune(
                TimeUnit.DAYS.toNanos(keepDays), TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()), scratch);
            report.field("deleted", result.deleted()).field("freedBytes", result.freedBytes())
                .field("retained", result.retained())
                .line("%d objects deleted. %d bytes freed.", result.deleted(), result.freedBytes());
            if (result.retained() > 0) {
                report.field("retainedReason", result.obstacle())
                    .line("%d obsolete objects still take space: %s.", result.retained(), result.obstacle());
            }
        });
    }
}
