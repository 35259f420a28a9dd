package io.everbook.cli.journal;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.journal.JournalArchive;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** {@code everbook journal archive} copies completed journal files to an archive, once or continuously. */
@Command(
    name = "archive",
    description = "Compress the journal's completed files into an archive directory. From then on, retention deletes"
        + " only files that have been archived.")
public final class JournalArchiveCommand implements Callable<Integer> {
    private static final long POLL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    @Parameters(paramLabel = "DIR", description = "Journal directory.")
    private Path directory;

    @Option(names = "--to", paramLabel = "DIR", required = true,
        description = "Archive directory. An existing archive is extended.")
    private Path to;

    @Option(names = "--reader", paramLabel = "NAME", defaultValue = "archive",
        description = "Reader name under which the journal records the archive's progress (default: ${DEFAULT-VALUE}).")
    private String reader;

    @Option(names = "--follow", description = "Keep running, and archive each file when it is completed.")
    private boolean follow;

    @Mixin
    private Report report;

    @Spec
    private CommandSpec spec;

    private long first;

    public JournalArchiveCommand() {
    }

    @Override
    public Integer call() {
        final JournalArchive archive = new JournalArchive(to);
        long files = add(archive);
        while (follow && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
            files += add(archive);
        }
        report.line("%s holds sequences up to %d.", to, archive.lastSequence());
        report.field("files", files).field("lastSequence", archive.lastSequence()).field("firstSequence", first).end();
        return ExitCode.DONE;
    }

    private int add(final JournalArchive archive) {
        final int added = archive.add(directory, reader);
        if (first == 0) {
            first = archive.firstSequence();
            if (first > 1) {
                spec.commandLine().getErr().println("WARN the archive begins with sequence " + first + " and holds no"
                    + " snapshot, so it cannot be replayed alone; 'everbook backup' makes a copy that can be restored");
            }
        }
        if (added > 0) {
            report.line("%d files archived, up to sequence %d.", added, archive.lastSequence());
        }
        return added;
    }
}
