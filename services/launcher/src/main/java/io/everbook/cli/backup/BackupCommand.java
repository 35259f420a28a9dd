package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.site.SiteConfig;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code everbook backup} copies an exchange's directory to a target, once or continuously. */
@Command(
    name = "backup",
    description = "Copy the records, snapshots and engine settings of a site or an embedded exchange to a directory or"
        + " an S3 bucket. An existing backup is continued. Exits with 1 if a restore without options would not return"
        + " the copied records.",
    subcommands = {BackupBranchesCommand.class, BackupPruneCommand.class, BackupVerifyCommand.class})
public final class BackupCommand implements Callable<Integer> {
    private static final long MAX_INTERVAL_SECONDS = 86_400;

    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", description = "Configuration file of a site on this machine.")
    private Path config;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory of a site or an embedded exchange, instead of --config.")
    private Path directory;

    @Option(names = "--to", paramLabel = "TARGET", description = "Required. A directory, or s3://BUCKET/PREFIX.")
    private String to;

    @Option(names = "--follow", description = "Keep running, copy what is new, and retry after failures.")
    private boolean follow;

    @Option(names = "--interval", paramLabel = "SECONDS", defaultValue = "10",
        description = "Pause between two copies with --follow (default: ${DEFAULT-VALUE}).")
    private long intervalSeconds;

    @Mixin
    private TargetOptions target;

    @Mixin
    private Report report;

    private String lastWarning;

    public BackupCommand() {
    }

    @Override
    public Integer call() {
        if (to == null || config == null && directory == null) {
            throw new ParameterException(spec.commandLine(), "Specify --to TARGET, and --config FILE or --dir DIR.");
        }
        OptionRange.within(spec, 1, MAX_INTERVAL_SECONDS, "--interval");
        final Path source = directory == null ? SiteConfig.load(config).directory() : directory;
        final BackupWriter writer = new BackupWriter(source, target.openFor(source, to, this::warn), this::warn);
        try {
            final long last = follow ? follow(writer) : writer.copy();
            report.line("%s holds sequences up to %d.", to, last);
            report.field("lastSequence", last).end();
            return ExitCode.DONE;
        } catch (final BranchException ex) {
            report.line("Failed: %s.", ex.getMessage());
            report.field("lastSequence", writer.lastSequence()).field("reason", ex.getMessage())
                .field("branches", ex.branches()).end();
            return ExitCode.CHECK_FAILED;
        }
    }

    private long follow(final BackupWriter writer) {
        long last = 0;
        boolean isCurrent = false;
        boolean isRefused = false;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                last = writer.copy();
                if (!isCurrent) {
                    report.line("%s is up to date at sequence %d; following the journal.", to, last);
                    lastWarning = null;
                }
                isCurrent = true;
                isRefused = false;
            } catch (final BranchException ex) {
                // This may be the exchange's real history, so the copy continues.
                if (!isRefused) {
                    warn(ex.getMessage() + ". Until then, copies do not count as a backup");
                }
                isCurrent = false;
                isRefused = true;
            } catch (final ForeignTargetException ex) {
                throw ex;
            } catch (final RuntimeException ex) {
                isCurrent = false;
                warn((ex instanceof EverbookException ? ex.getMessage() : ex) + "; retrying every " + intervalSeconds
                    + " s");
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(intervalSeconds));
        }
        return last;
    }

    private void warn(final String text) {
        if (!text.equals(lastWarning)) {
            lastWarning = text;
            spec.commandLine().getErr().println("WARN " + text);
            spec.commandLine().getErr().flush();
        }
    }
}
