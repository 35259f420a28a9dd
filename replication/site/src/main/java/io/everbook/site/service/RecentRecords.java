package io.everbook.site.service;

import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * A ring of the newest records in memory, from which a new leader sends clients what its predecessor did not. Reading
 * the journal instead could block. It is used on the service's thread and does not allocate.
 */
final class RecentRecords {
    static final int CAPACITY = 1 << 19;
    private static final int MAX_LENGTH = CAPACITY / 8;
    private static final int SLOTS = 1 << 12;

    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[CAPACITY + MAX_LENGTH]);
    private final long[] sequences = new long[SLOTS];
    private final long[] positions = new long[SLOTS];
    private final int[] lengths = new int[SLOTS];
    private final RecordView record = new RecordView();
    private long position;

    /** Returns the number of bytes added so far. */
    long position() {
        return position;
    }

    /** Adds a record, unless it is very long. One that begins near the end of the ring extends beyond it. */
    void add(final long sequence, final DirectBuffer buffer, final int offset, final int content, final long checksum) {
        final int length = content + RecordLayout.CHECKSUM_LENGTH;
        if (length <= MAX_LENGTH) {
            final int slot = (int) sequence & SLOTS - 1;
            final int at = (int) position & CAPACITY - 1;
            bytes.putBytes(at, buffer, offset, content);
            bytes.putLong(at + content, checksum, ByteOrder.LITTLE_ENDIAN);
            sequences[slot] = sequence;
            positions[slot] = position;
            lengths[slot] = length;
            position += length;
        }
    }

    /** Returns a view of the record that is valid until the next call, or null if the ring does not have it. */
    RecordView find(final long sequence) {
        final int slot = (int) sequence & SLOTS - 1;
        if (sequence < 1 || sequences[slot] != sequence || position - positions[slot] > CAPACITY) {
            return null;
        }
        record.wrap(bytes, (int) positions[slot] & CAPACITY - 1, lengths[slot]);
        return record;
    }
}
