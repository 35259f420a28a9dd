package io.everbook.journal;

import io.everbook.journal.JournalException.Finding;
import net.openhft.chronicle.bytes.MappedBytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueStore;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.BitUtil;

import java.io.File;

/** Finds the last record of a journal file, and checks that the file extends to the position in its header. */
final class LastRecord {
    private final SingleChronicleQueue queue;
    private final RollCycle rollCycle;
    private final ExcerptTailer tailer;
    private File file;
    private long firstSequence;
    private long position;

    LastRecord(final SingleChronicleQueue queue, final ExcerptTailer tailer) {
        this.queue = queue;
        this.tailer = tailer;
        rollCycle = queue.rollCycle();
    }

    /**
     * Its sequence, as of the call at least: a living writer is not run after.
     *
     * @throws JournalException if the file holds less than it tells.
     */
    long sequence(final int cycle, final File file, final long first) {
        this.file = file;
        firstSequence = first;
        try {
            return first + rollCycle.toSequenceNumber(index(cycle));
        } catch (final JournalException e) {
            throw e;
        } catch (final RuntimeException | Error e) {
            throw fault("its end cannot be found: " + e, e);
        }
    }

    /** A killed writer may have left a record that the header does not tell of. */
    private long index(final int cycle) {
        final long headerPosition = headerPosition(cycle);
        requireFileReaches(headerPosition);
        long index = indexAt(cycle, headerPosition);
        while (isPresent(index + 1)) {
            index++;
            if (position > headerPosition && headerPosition(cycle) > headerPosition) {
                return index;
            }
        }
        requireHeaderAgrees(headerPosition);
        return index;
    }

    /**
     * Of the record that the header tells of, by the sequence in it. The queue's own count walks to the very end, for
     * as long as a writer stays ahead of it: that is asked only where header and record do not agree.
     */
    private long indexAt(final int cycle, final long headerPosition) {
        final long record = BitUtil.align(headerPosition, Integer.BYTES) + Integer.BYTES;
        if (headerPosition <= 0 || record + Long.BYTES > file.length()) {
            return counted(cycle);
        }
        try (SingleChronicleQueueStore store = store(cycle); MappedBytes bytes = store.bytes()) {
            final long index = rollCycle.toIndex(cycle, bytes.readVolatileLong(record) - firstSequence);
            return isPresent(index) && position == record ? index : counted(cycle);
        }
    }

    private long counted(final int cycle) {
        final long index = rollCycle.toIndex(cycle, Math.max(1, tailer.excerptsInCycle(cycle)) - 1);
        if (!isPresent(index)) {
            throw fault("the file's index lists " + (rollCycle.toSequenceNumber(index) + 1) + " records, but the last"
                + " of them is missing", null);
        }
        return index;
    }

    private SingleChronicleQueueStore store(final int cycle) {
        return queue.storeForCycle(cycle, queue.epoch(), false, null);
    }

    private long headerPosition(final int cycle) {
        try (SingleChronicleQueueStore store = store(cycle)) {
            return store.writePosition();
        }
    }

    /** What lies behind the end of a file that was cut must not be touched: the fault comes at any time later. */
    private void requireFileReaches(final long headerPosition) {
        if (file.length() < headerPosition) {
            throw fault("the file's header points to a record at offset " + headerPosition + ", but the file is only "
                + file.length() + " bytes long", null);
        }
    }

    /** A file that was cut reads like a shorter one, but for its header, which keeps the place of its last record. */
    private void requireHeaderAgrees(final long headerPosition) {
        if (headerPosition > position) {
            throw fault("the file's header points to a record at offset " + headerPosition + ", but the last that can"
                + " be read is at " + position, null);
        }
    }

    /** Whether there is a record at a place of the queue. */
    boolean isPresent(final long index) {
        if (!tailer.moveToIndex(index)) {
            return false;
        }
        try (DocumentContext document = tailer.readingDocument()) {
            if (document.isPresent()) {
                position = document.wire().bytes().readPosition();
            }
            return document.isPresent() && document.index() == index;
        }
    }

    private JournalException fault(final String what, final Throwable cause) {
        return new JournalException(file, -1, firstSequence, new Finding(what, null, null), cause);
    }
}
