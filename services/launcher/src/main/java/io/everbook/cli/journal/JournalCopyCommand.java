package io.everbook.cli.journal;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.journal.JournalReader;
import io.everbook.journal.WholeCopy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * {@code everbook journal copy} makes a compact, consistent copy of a journal, even while its site runs. It repairs
 * damaged records from other sites' journals.
 */
@Command(
    name = "copy",
    description = "Make a consistent copy of a journal, even while it is in use. Damaged records can be repaired from"
        + " another site's journal.")
public final class JournalCopyCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "Journal directory.")
    private Path directory;

    @Option(names = "--repair-from", paramLabel = "DIR",
        description = "Another site's journal, from which unreadable records are taken. May be repeated.")
    private List<Path> others = List.of();

    @Option(names = "--out", paramLabel = "DIR", required = true,
        description = "Directory for the copy. It must be new or empty.")
    private Path out;

    @Mixin
    private Report report;

    public JournalCopyCommand() {
    }

    @Override
    public Integer call() {
        final List<String> taken = copy();
        taken.forEach(stretch -> report.line("Sequences %s.", stretch));
        try (JournalReader reader = JournalReader.open(out)) {
            reader.seek(reader.lastSequence() + 1);
            report.line("%s holds sequences %d to %d, chain 0x%x.", out, reader.firstSequence(), reader.lastSequence(),
                reader.chain());
            report.field("out", out.toString()).field("firstSequence", reader.firstSequence())
                .field("lastSequence", reader.lastSequence()).field("chain", Long.toHexString(reader.chain()))
                .field("taken", taken).end();
        }
        return ExitCode.DONE;
    }

    private List<String> copy() {
        try (WholeCopy copy = new WholeCopy(directory, others);
            Progress progress = report.progress("copy", Math.max(1, copy.lastSequence()))) {
            return copy.run(out, progress::at);
        }
    }
}
