package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.site.Quarantine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code everbook audit} lists admin commands with their sender, time, reason and outcome. */
@Command(name = "audit",
    description = "List the admin commands in a journal, each with its sender, reason and outcome.")
public final class AuditCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "Journal directory, or an archive of it.")
    private Path directory;

    @Option(names = "--by", paramLabel = "NAME",
        description = "Show only commands sent or proposed with the key of this name.")
    private String by;

    @Mixin
    private RecordFilter filter;

    @Mixin
    private Report report;

    private final List<AuditEntry> entries = new ArrayList<>();

    public AuditCommand() {
    }

    @Override
    public Integer call() {
        try (ReadableJournal journal = ReadableJournal.of(directory);
            JournalReader reader = JournalReader.open(journal.directory())) {
            if (reader.firstSequence() == 0) {
                throw new EverbookException("there are no records in " + directory + "; a site's journal is in the"
                    + " subdirectory 'journal' of site.dir");
            }
            if (reader.firstSequence() > 1) {
                report.line("the journal begins at sequence %d; use an archive for earlier records",
                    reader.firstSequence());
            }
            read(reader, Quarantine.load(directory.toAbsolutePath().getParent()));
            report.field("firstSequence", reader.firstSequence()).field("entries", entries).end();
        }
        return ExitCode.DONE;
    }

    /** Always reads from the first record, because a reason can be recorded long before its command. */
    private void read(final JournalReader reader, final Quarantine quarantine) {
        final AuditTrail trail = new AuditTrail();
        final AuditLabels labels = new AuditLabels(directory, reader);
        final RecordView record = new RecordView();
        final long last = filter.seek(directory, reader);
        final long first = reader.nextSequence();
        reader.seek(reader.firstSequence());
        while (reader.nextSequence() <= last && reader.next(record) && !filter.isBeyond(record.timeNs())) {
            final DecodedRecord decoded = trail.decode(record);
            final AuditEntry entry = decoded == null ? null : trail.entry(decoded);
            if (record.sequence() >= first && entry != null && filter.takes(decoded)) {
                print(entry.with(labels.of(decoded.command())));
            }
            if (decoded != null) {
                labels.learn(decoded);
            }
            if (record.sequence() >= first && quarantine.contains(record.sequence())) {
                print(AuditEntry.ofQuarantine(record.sequence(), quarantine.entry(record.sequence())));
            }
        }
    }

    private void print(final AuditEntry entry) {
        if (by == null || by.equalsIgnoreCase(entry.by()) || by.equalsIgnoreCase(entry.proposer())) {
            report.line("%s", entry.line());
            entries.add(entry);
        }
    }
}
