package io.everbook.cli.backup;

import io.everbook.api.Xxh64;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** An object of consecutive records. {@code before} is the checksum of the record that precedes them. */
record Segment(long first, long before, Point end) {
    static final String FOLDER = "records";
    static final String ID = Point.POSITION + '-' + Point.ID;
    /** About as many records as fill an object. */
    static final int FULL_RECORDS = 25_000;

    static Segment parse(final List<String> fields) {
        return new Segment(Long.parseLong(fields.get(0)), Long.parseUnsignedLong(fields.get(1), 16),
            Point.parse(fields.subList(2, fields.size())));
    }

    long last() {
        return end.sequence();
    }

    String name() {
        return String.format(Locale.ROOT, "%s/%019d-%016x-%s.gz", FOLDER, first, before, end.id());
    }

    /** Fetches the contents of segments for {@link #parse}. */
    static ReadAhead<Segment> readAhead(final ObjectStore store, final List<Segment> segments) {
        return new ReadAhead<>(
            segments, each -> each.last() - each.first > FULL_RECORDS / 4, each -> each.fetch(store));
    }

    private byte[] fetch(final ObjectStore store) {
        return Gzip.read(store, name(), first, last());
    }

    void read(final ObjectStore store, final Consumer<RecordView> records) {
        parse(fetch(store), records);
    }

    /** Passes on each record, and verifies that the checksums lead from the start of the name to its end. */
    void parse(final byte[] content, final Consumer<RecordView> records) {
        final UnsafeBuffer bytes = new UnsafeBuffer(content);
        final RecordView record = new RecordView();
        long chain = before;
        int offset = 0;
        for (long sequence = first; sequence <= last(); sequence++) {
            final int remaining = bytes.capacity() - offset - RecordLayout.CHECKSUM_LENGTH;
            require(remaining >= RecordLayout.HEADER_LENGTH);
            record.wrap(bytes, offset, remaining);
            final int length = RecordLayout.length(record.commandLength(), record.eventsLength());
            require(length >= RecordLayout.HEADER_LENGTH && length <= remaining);
            record.wrap(bytes, offset, length + RecordLayout.CHECKSUM_LENGTH);
            chain = Xxh64.hash(bytes, offset, length, chain);
            require(record.sequence() == sequence && record.checksum() == chain);
            records.accept(record);
            offset += record.length();
        }
        require(chain == end.checksum());
    }

    /** Whether a record is in this segment or directly precedes it. */
    boolean holds(final ObjectStore store, final long sequence, final long checksum) {
        if (sequence < first || sequence >= last()) {
            return sequence == first - 1 && checksum == before || sequence == last() && checksum == end.checksum();
        }
        final boolean[] found = {false};
        read(store, record -> found[0] |= record.sequence() == sequence && record.checksum() == checksum);
        return found[0];
    }

    private void require(final boolean isValid) {
        if (!isValid) {
            throw new DamagedBackupException(first, last(), name() + " does not hold the records that its name states");
        }
    }
}
