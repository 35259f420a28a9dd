package io.everbook.cli.backup;

import io.everbook.cli.support.Report;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code everbook backup verify} unpacks and replays a backup with the code that a restore uses. */
@Command(
    name = "verify",
    description = "Prove that a backup can be restored, by unpacking and replaying it. Exits with 1 if it is"
        + " damaged or incomplete, or has no default branch.")
final class BackupVerifyCommand implements Callable<Integer> {
    @Mixin
    private CheckOptions options;

    @Option(names = "--branch", paramLabel = "ID", description = "Check this branch instead of the default one.")
    private String branch;

    @Option(names = "--from-newest-snapshot", description = "Check only the newest snapshot and the records after it.")
    private boolean fromNewestSnapshot;

    @Mixin
    private Report report;

    @Override
    public Integer call() {
        return options.run(report, branch, (backup, scratch) -> {
            backup.describe(report);
            final Backup.Unpacked result = backup.verify(scratch, fromNewestSnapshot);
            final long first = Math.max(result.firstSequence(), result.sequence() - result.records());
            final Instant time = Instant.EPOCH.plusNanos(result.timeNs());
            backup.gaps().forEach(gap -> report.line("Sequences %d to %d are not in the backup; a later snapshot"
                + " replaces them.", gap.get(0), gap.get(1)));
            report.line("The backup can be restored to any sequence from %d to %d (generation %d, %s); %d records were"
                + " replayed.", first, result.sequence(), result.generation(), time, result.records());
            report.field("firstSequence", first).field("lastSequence", result.sequence())
                .field("lastTime", time.toString()).field("generation", result.generation())
                .field("records", result.records()).field("stateHash", Long.toHexString(result.stateHash()))
                .field("gaps", backup.gaps());
            if (!fromNewestSnapshot && !backup.gaps().isEmpty()) {
                final List<Long> gap = backup.gaps().get(backup.gaps().size() - 1);
                throw new DamagedBackupException(gap.get(0), gap.get(1), "its history has a gap, and only the later"
                    + " records were checked. To accept the gap, use --from-newest-snapshot or 'backup prune'");
            }
        });
    }
}
