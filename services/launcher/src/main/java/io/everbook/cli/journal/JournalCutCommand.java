package io.everbook.cli.journal;

import io.everbook.api.EventCursor;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.journal.JournalCut;
import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SafeReachedDecoder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code everbook journal cut} copies a journal up to a sequence and lists the events of the omitted records. It is
 * used when the Raft log has lost records that the journal has. The original is kept as evidence.
 */
@Command(
    name = "cut",
    description = "Copy a journal up to a sequence, and list the events of the omitted records by session.")
public final class JournalCutCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "Journal directory.")
    private Path directory;

    @Option(names = "--to", paramLabel = "SEQ", required = true, description = "The last sequence to keep.")
    private long to;

    @Option(names = "--out", paramLabel = "DIR", required = true,
        description = "Directory for the copy. It must be new or empty.")
    private Path out;

    @Option(names = "--force", description = "Also omit records that are marked safe. Withdrawals in them may have"
        + " been paid.")
    private boolean isForced;

    @Mixin
    private Report report;

    public JournalCutCommand() {
    }

    @Override
    public Integer call() {
        final long safe = isForced ? 0 : newestOmittedMark();
        if (safe > 0 && safe > to) {
            throw new EverbookException("--to " + to + " is below the safe mark, " + safe + ", so withdrawals in the"
                + " omitted records may have been paid. Keep at least " + safe + " records, or use --force and then"
                + " reconcile with the wallet services");
        }
        final long chain = JournalCut.copy(directory, to, out);
        report.line("%s holds sequences 1 to %d, chain 0x%x.", out, to, chain);
        final List<Map<String, Object>> omitted = omitted();
        report.line("The copy omits %d events to sessions; %s keeps them as evidence.", omitted.size(), directory);
        omitted.forEach(event -> report.line("  session %s, sequence %s: %s",
            event.get("session"), event.get("sequence"), event.get("event")));
        report.line("To start the site from the copy, move %s away and move %s into its place.", directory, out);
        report.field("out", out.toString()).field("lastSequence", to).field("chain", Long.toHexString(chain))
            .field("told", omitted).end();
        return ExitCode.DONE;
    }

    /** A mark lies below its own record, so the kept records need not be read. */
    private long newestOmittedMark() {
        final RecordView record = new RecordView();
        final EventCursor events = new EventCursor();
        final SafeReachedDecoder mark = new SafeReachedDecoder();
        long safe = 0;
        try (JournalReader reader = JournalReader.open(directory)) {
            if (to < 0 || to >= reader.lastSequence() || reader.firstSequence() > 1) {
                return 0;
            }
            reader.seek(to + 1);
            while (reader.next(record)) {
                for (events.wrap(record); events.next();) {
                    if (events.templateId() == SafeReachedDecoder.TEMPLATE_ID) {
                        safe = mark.wrapAndApplyHeader(record.buffer(), events.offset(), new MessageHeaderDecoder())
                            .safeSequence();
                    }
                }
            }
        } catch (final JournalException damage) {
            report.line("Safe marks after the damage cannot be checked: %s", damage.getMessage());
        }
        return safe;
    }

    private List<Map<String, Object>> omitted() {
        final List<Map<String, Object>> omitted = new ArrayList<>();
        final Schema schema = Schema.load();
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(directory)) {
            reader.seek(to + 1);
            while (reader.next(record)) {
                DecodedRecord.of(schema, record).events()
                    .forEach(event -> omitted.add(omitted(record.sequence(), event)));
            }
        }
        return omitted;
    }

    private static Map<String, Object> omitted(final long sequence, final DecodedMessage event) {
        final Map<String, Object> omitted = new LinkedHashMap<>();
        omitted.put("session", event.field("header.session"));
        omitted.put("sequence", sequence);
        omitted.put("event", event.toString());
        return omitted;
    }
}
