package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.agrona.IoUtil;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A mixin for the commands that unpack a backup into a temporary directory in order to check it. */
final class CheckOptions {
    @Option(names = "--from", paramLabel = "TARGET", required = true,
        description = "The backup: a directory, or s3://BUCKET/PREFIX.")
    private String from;

    @Option(names = "--work-dir", paramLabel = "DIR",
        description = "Where to unpack the backup temporarily (default: the system's temporary directory).")
    private Path work = Path.of(System.getProperty("java.io.tmpdir"));

    @Mixin
    private TargetOptions target;

    /**
     * Runs a check on a branch and an empty directory, ends the report, and returns the exit code. The id of the branch
     * is null for the default one.
     */
    int run(final Report report, final String branch, final BiConsumer<Backup, Path> check) {
        final ObjectStore store = target.open(from);
        final Path scratch = createScratch();
        try {
            check.accept(Backup.open(store, branch, Long.MAX_VALUE, Long.MAX_VALUE), scratch);
            report.field("valid", true).end();
            return ExitCode.DONE;
        } catch (final DamagedBackupException ex) {
            return refuse(report.field("missingFrom", ex.first()).field("missingTo", ex.last()), ex);
        } catch (final BranchException ex) {
            return refuse(report.field("branches", ex.branches()), ex);
        } finally {
            IoUtil.delete(scratch.toFile(), true);
        }
    }

    private static int refuse(final Report report, final EverbookException cause) {
        report.line("Refused: %s.", cause.getMessage());
        report.field("valid", false).field("reason", cause.getMessage()).end();
        return ExitCode.CHECK_FAILED;
    }

    private Path createScratch() {
        try {
            return Files.createTempDirectory(work, "everbook-backup-");
        } catch (final IOException ex) {
            throw new EverbookException("--work-dir is " + work + ", but must be a writable directory: " + ex, ex);
        }
    }
}
