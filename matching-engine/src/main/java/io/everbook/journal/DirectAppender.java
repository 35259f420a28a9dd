package io.everbook.journal;

import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesStore;
import org.agrona.UnsafeApi;

import java.util.function.Consumer;

/**
 * Writes the records between two index entries straight into the mapping of Chronicle's appender. It stores the same
 * bytes in the same order, including those of the file's header, so readers and recovery see no difference. It omits
 * the queue's lock and atomic instructions, because the {@link JournalLock} excludes other writers. Chronicle's
 * appender catches up as it does after any other appender of the queue.
 *
 * <p>Each run follows a record that Chronicle wrote, and begins only if that record and the header have exactly the
 * expected form. With a version of Chronicle that writes another form, nothing is appended here, and a warning
 * says so.
 *
 * <p>It is used on the writer's thread and does not allocate.
 */
final class DirectAppender {
    /** The file's header has its write position within this length. */
    private static final int HEADER_LENGTH = 128;
    /** A single run fails to begin at the end of a mapping, or after a new index array. */
    private static final int FAILURES_BEFORE_WARNING = 100;

    private final Consumer<String> warnings;
    private int indexSpacing;
    private long failuresInARow;
    /** The address of the last record's position in the file's header. Its tagged number follows. */
    private long writePosition;
    /** The address that the file's first byte would have in the current mapping. */
    private long mapping;
    private long limit;
    private long position;
    private long number;
    private int remaining;

    DirectAppender(final Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Sets how many records of the current file share an index entry, which is a power of two. */
    void indexSpacing(final int records) {
        indexSpacing = records;
    }

    /**
     * Begins a run after a record that Chronicle has just appended. Both views must stay open and unmoved during it.
     *
     * @param header a view of the same file.
     * @param written the appender's view, positioned after the record.
     * @param length the record's length in bytes.
     * @param lastNumber the record's number in its file, from 0.
     */
    void begin(final Bytes<?> header, final Bytes<?> written, final int length, final long lastNumber) {
        position = written.writePosition();
        number = lastNumber;
        final long last = position - length - Integer.BYTES;
        writePosition = find(header.addressForWrite(0), last);
        final BytesStore<?, ?> block = written.bytesStore();
        limit = block.safeLimit();
        remaining = 0;
        if (writePosition != 0 && last >= block.start() && position + Integer.BYTES <= limit
            && position % Integer.BYTES == 0 && block.readInt(last) == length && block.readInt(position) == 0) {
            mapping = block.addressForWrite(position) - position;
            remaining = (int) (~number & (indexSpacing - 1));
            failuresInARow = 0;
        } else if (++failuresInARow == FAILURES_BEFORE_WARNING) {
            warnings.accept("the journal is written more slowly, because Chronicle Queue stores records in a form that"
                + " Everbook does not know: use the version of chronicle-queue that Everbook declares");
        }
    }

    private long find(final long header, final long last) {
        for (long field = header; field < header + HEADER_LENGTH; field += Long.BYTES) {
            if (UnsafeApi.getLong(field) == last && UnsafeApi.getLong(field + Long.BYTES) == taggedNumber(last)) {
                return field;
            }
        }
        return 0;
    }

    /** The low half of the position lets a reader check that the two fields describe the same record. */
    private long taggedNumber(final long last) {
        return last << Integer.SIZE | number;
    }

    /** Ends the run. Call it before either view is closed. */
    void end() {
        remaining = 0;
    }

    /**
     * Appends a record, unless it needs an index entry, padding or another mapping.
     *
     * @return false if Chronicle has to append it.
     */
    boolean append(final long address, final int length) {
        final long start = position;
        final long next = start + Integer.BYTES + length;
        if (remaining == 0 || (length & Integer.BYTES - 1) != 0 || next + Long.BYTES > limit) {
            end();
            return false;
        }
        final long record = mapping + start;
        final long header = writePosition;
        number++;
        final long tagged = taggedNumber(start);
        position = next;
        remaining--;
        UnsafeApi.copyMemory(address, record + Integer.BYTES, length);
        // A killed writer may have left part of a longer record here.
        UnsafeApi.putLong(record + Integer.BYTES + length, 0);
        UnsafeApi.putIntRelease(null, record, length);
        UnsafeApi.putLongRelease(null, header, start);
        UnsafeApi.putLongRelease(null, header + Long.BYTES, tagged);
        return true;
    }
}
