package io.everbook.cli.journal;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.journal.JournalArchive;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code everbook journal restore} rebuilds a journal from an archive and verifies its checksum chain. */
@Command(
    name = "restore",
    description = "Restore a journal from an archive and verify its checksums.")
public final class JournalRestoreCommand implements Callable<Integer> {
    @Parameters(paramLabel = "ARCHIVE", description = "Directory written by 'everbook journal archive'.")
    private Path archive;

    @Option(names = "--out", paramLabel = "DIR", required = true,
        description = "Directory for the restored journal. It must be new or empty.")
    private Path out;

    @Mixin
    private Report report;

    public JournalRestoreCommand() {
    }

    @Override
    public Integer call() {
        final long last = new JournalArchive(archive).restore(out, sequence -> { });
        report.line("%s holds sequences up to %d.", out, last);
        report.field("out", out.toString()).field("lastSequence", last).end();
        return ExitCode.DONE;
    }
}
