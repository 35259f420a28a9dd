package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.NameSyntax;
import io.everbook.cli.support.VenueNames;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.NameKind;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;

/**
 * A mixin that selects journal records. A record is selected if each condition is met by its command or by one of its
 * events.
 */
final class RecordFilter {
    private static final Set<String> SESSION = Set.of("session", "newSession", "targetSession");
    private static final Set<String> INSTRUMENT = Set.of("instrument");
    private static final Set<String> ORDER = Set.of("orderId");

    @Option(names = "--from", paramLabel = "SEQ", description = "First sequence to include.")
    private long from;

    @Option(names = "--to", paramLabel = "SEQ", description = "Last sequence to include.")
    private long to = Long.MAX_VALUE;

    @Option(names = "--from-time", paramLabel = "TIME", converter = TimeArgument.Converter.class,
        description = "Earliest engine time to include, such as 2026-03-01T09:30:00.5Z or 1772357400500000000ns.")
    private TimeArgument fromTime;

    @Option(names = "--to-time", paramLabel = "TIME", converter = TimeArgument.Converter.class,
        description = "Latest engine time to include.")
    private TimeArgument toTime;

    @Option(names = "--session", paramLabel = "ID", description = "Include only records that involve this session.")
    private Integer session;

    @Option(names = "--instrument", paramLabel = "SYMBOL|ID",
        description = "Include only records that involve this instrument.")
    private String instrument;

    @Option(names = "--order", paramLabel = "ID",
        description = "Include only records with this exchange order id (decimal, or hexadecimal with 0x).")
    private String order;

    private Set<Integer> instruments;

    /**
     * Moves the reader to the start of the selected range and returns the range's last sequence, which is below the
     * reader's next sequence if the range is empty.
     */
    long seek(final Path journal, final JournalReader reader) {
        if (instrument != null) {
            final Set<Integer> named = NameSyntax.isValid(NameKind.INSTRUMENT, instrument)
                ? AuditLabels.instrumentsNamed(instrument, journal, reader) : Set.of();
            instruments = named.isEmpty() ? VenueNames.number(instrument).map(Set::of).orElse(named) : named;
            if (instruments.isEmpty()) {
                throw new EverbookException("--instrument is '" + instrument + "'; expected an id, or a symbol that"
                    + " occurs in " + journal);
            }
        }
        final long first = Math.max(1, reader.firstSequence());
        final long last = reader.lastSequence();
        final long byTime = fromTime == null || last == 0 ? first : reader.seekTime(fromTime.timeNs());
        reader.seek(Math.min(last + 1, Math.max(from, Math.max(first, byTime))));
        return Math.min(to, last);
    }

    boolean isBeyond(final long timeNs) {
        return toTime != null && timeNs > toTime.timeNs();
    }

    boolean takes(final DecodedRecord record) {
        return (session == null || record.holds(SESSION, session))
            && (instrument == null || instruments.stream().anyMatch(id -> involves(record, id)))
            && (order == null || record.holds(ORDER, Long.decode(order)));
    }

    private static boolean involves(final DecodedRecord record, final long id) {
        final DecodedMessage command = record.command();
        return record.holds(INSTRUMENT, id) || "SetName".equals(command.name())
            && NameKind.INSTRUMENT.name().equals(command.field("kind")) && Objects.equals(command.field("id"), id);
    }
}
