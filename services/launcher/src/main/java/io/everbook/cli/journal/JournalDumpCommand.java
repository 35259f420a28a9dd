package io.everbook.cli.journal;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** {@code everbook journal dump} prints records, up to the last one that existed when it started. */
@Command(
    name = "dump",
    description = "Print the records of a journal, optionally filtered.")
public final class JournalDumpCommand implements Callable<Integer> {
    private static final int CHECK_EVERY = 1 << 10;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "Journal directory, or an archive of it.")
    private Path directory;

    @Option(names = "--format", paramLabel = "FORMAT",
        description = "Output format: table (a summary), text (all fields), json (one object per record) or csv (one"
            + " row per message). The default is table on a terminal, otherwise text.")
    private DumpFormat format = Table.isTerminal() ? DumpFormat.TABLE : DumpFormat.TEXT;

    @Mixin
    private RecordFilter filter;

    @Mixin
    private Report report;

    private Schema schema;
    private Set<String> columns;
    private long shown;

    public JournalDumpCommand() {
    }

    @Override
    public Integer call() {
        schema = Schema.load();
        columns = schema.messageFields();
        final PrintWriter out = new PrintWriter(spec.commandLine().getOut(), false);
        try (ReadableJournal journal = ReadableJournal.of(directory);
            JournalReader reader = JournalReader.open(journal.directory())) {
            print(out, format.header(columns));
            dump(reader, out);
        } finally {
            out.flush();
        }
        report.field("records", shown).end();
        return ExitCode.DONE;
    }

    private void dump(final JournalReader reader, final PrintWriter out) {
        final RecordView record = new RecordView();
        final long last = filter.seek(directory, reader);
        final Function<DecodedRecord, List<String>> writer = format.writer(columns);
        boolean isOpen = true;
        while (isOpen && reader.nextSequence() <= last && reader.next(record) && !filter.isBeyond(record.timeNs())) {
            final DecodedRecord decoded = DecodedRecord.of(schema, record);
            if (filter.takes(decoded)) {
                print(out, writer.apply(decoded));
                isOpen = ++shown % CHECK_EVERY != 0 || !out.checkError();
            }
        }
    }

    private static void print(final PrintWriter out, final List<String> lines) {
        lines.forEach(out::println);
    }
}
