package io.everbook.testkit.bench.journal;

import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordLayout;
import io.everbook.protocol.RecordHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Writes synthetic journal records without an engine. Each has the size of an order and its acceptance, and the records
 * are spread over hourly files.
 */
final class GrownJournal {
    private static final long START_NS = 1_772_357_400_000_000_000L;
    private static final int COMMAND_LENGTH = 80;
    private static final int EVENTS_LENGTH = 88;
    private static final int RECORD_LENGTH = RecordLayout.length(COMMAND_LENGTH, EVENTS_LENGTH);

    private final UnsafeBuffer record =
        new UnsafeBuffer(ByteBuffer.allocateDirect(RECORD_LENGTH + RecordLayout.CHECKSUM_LENGTH));
    private final RecordHeaderEncoder header = new RecordHeaderEncoder();
    private final long intervalNs;
    private long timeNs;

    /**
     * Creates the writer.
     *
     * @param recordsAFile how many records one file holds.
     */
    GrownJournal(final long recordsAFile) {
        this(START_NS, TimeUnit.HOURS.toNanos(1) / recordsAFile);
    }

    private GrownJournal(final long startNs, final long intervalNs) {
        this.intervalNs = intervalNs;
        timeNs = startNs;
        header.wrap(record, 0).epoch(1).commandLength(COMMAND_LENGTH).eventsLength(EVENTS_LENGTH).eventCount(1);
    }

    /** Continues after the given number of records, without starting another file. */
    static GrownJournal behind(final long records, final long recordsAFile) {
        return new GrownJournal(START_NS + records * (TimeUnit.HOURS.toNanos(1) / recordsAFile), 1);
    }

    static JournalConfig config(final Path directory, final long bootId) {
        return JournalConfig.builder().directory(directory).cycle(JournalCycle.HOURLY).bootId(bootId).conclude();
    }

    void append(final JournalWriter writer, final long count) {
        final long first = writer.lastSequence() + 1;
        for (long sequence = first; sequence < first + count; sequence++) {
            timeNs += intervalNs;
            header.sequence(sequence).timeNs(timeNs);
            writer.append(record, 0, RECORD_LENGTH);
        }
    }

    /**
     * Writes a journal, syncs all but its newest records, and exits as if it had been killed.
     *
     * @param args the directory, the boot id, the records per file, and the numbers of synced and unsynced records.
     */
    public static void main(final String[] args) {
        final GrownJournal journal = new GrownJournal(Long.parseLong(args[2]));
        final JournalWriter writer = JournalWriter.open(config(Path.of(args[0]), Long.parseLong(args[1])));
        journal.append(writer, Long.parseLong(args[3]));
        writer.force();
        journal.append(writer, Long.parseLong(args[4]));
        Runtime.getRuntime().halt(0);
    }
}
