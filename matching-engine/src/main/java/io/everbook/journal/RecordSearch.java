package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.format.CompactCodec;
import io.everbook.journal.JournalException.Finding;
import io.everbook.protocol.RecordHeaderDecoder;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.wire.DocumentContext;

import java.nio.ByteOrder;

/**
 * Finds a record by binary search on a field that increases along the journal. The probed records are not verified; the
 * result is verified when it is read.
 */
final class RecordSearch {
    private static final int TIME = RecordHeaderDecoder.timeNsEncodingOffset();
    private static final int FIRST_EXECUTION_ID = RecordHeaderDecoder.firstExecutionIdEncodingOffset();

    private final JournalIndex index;
    private final ExcerptTailer tailer;
    private final CompactCodec codec;
    private final RecordView probed = new RecordView();

    RecordSearch(final JournalIndex index, final ExcerptTailer tailer, final CompactCodec codec) {
        this.index = index;
        this.tailer = tailer;
        this.codec = codec;
    }

    /** The first of the sequences whose record is not before a time; the last plus one if every one is. */
    long byTime(final long timeNs, final long first, final long last) {
        return last == 0 ? 1 : firstNotBelow(TIME, timeNs, first, last);
    }

    /** The last of the sequences whose record holds that event or earlier ones. */
    long byExecution(final long executionId, final long first, final long last) {
        final long behind = last == 0 ? 1 : firstNotBelow(FIRST_EXECUTION_ID, executionId + 1, first, last);
        if (executionId < 1 || behind == first && first > 1) {
            throw new EverbookException("cannot seek execution id " + executionId
                + " in a journal that begins after it, with sequence " + first);
        }
        return Math.max(1, behind - 1);
    }

    private long firstNotBelow(final int field, final long value, final long first, final long last) {
        long low = first;
        long high = last + 1;
        while (low < high) {
            final long middle = low + (high - low >> 1);
            if (read(middle, field) < value) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long read(final long sequence, final int field) {
        index.move(tailer, sequence);
        try (DocumentContext document = tailer.readingDocument()) {
            if (!document.isPresent()) {
                throw new JournalException(
                    tailer.currentFile(), -1, sequence, "there is no record at the indexed position");
            }
            final Bytes<?> bytes = document.wire().bytes();
            final long position = bytes.readPosition();
            final Finding damage =
                probed.wrapStored(bytes.addressForRead(position), (int) bytes.readRemaining(), codec);
            if (damage != null) {
                throw new JournalException(tailer.currentFile(), position, sequence, damage, null);
            }
            return probed.buffer().getLong(field, ByteOrder.LITTLE_ENDIAN);
        }
    }
}
