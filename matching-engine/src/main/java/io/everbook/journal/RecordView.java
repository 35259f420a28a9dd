package io.everbook.journal;

import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Internal;
import io.everbook.format.CompactCodec;
import io.everbook.journal.JournalException.Finding;
import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * A flyweight over a journal record, which {@link JournalReader#next} moves from record to record. Its bytes are valid
 * until the reader moves. It is not thread-safe.
 */
public final class RecordView implements JournalRecord {
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final RecordHeaderDecoder header = new RecordHeaderDecoder();
    private int storedLength;
    private int storedFormat;

    /** Creates a view that does not wrap a record yet. */
    public RecordView() {
    }

    void wrap(final long address, final int length) {
        buffer.wrap(address, length);
        header.wrap(buffer, 0);
        storedLength = length;
        storedFormat = CompactCodec.PLAIN;
    }

    /**
     * Wraps a record as it is stored in a file. A compact record is expanded into the codec's memory.
     *
     * @return what prevents that, or null.
     */
    Finding wrapStored(final long address, final int length, final CompactCodec codec) {
        final int format = CompactCodec.format(address, length);
        if (format == CompactCodec.PLAIN) {
            wrap(address, length);
            return RecordCheck.tooShort(length);
        }
        final int expanded = codec.expand(address, length);
        if (expanded == CompactCodec.NONE) {
            return RecordCheck.notExpanded(format, length);
        }
        wrap(codec.result(), 0, expanded);
        storedLength = length;
        storedFormat = format;
        return null;
    }

    /** Whether the view refers to memory that can be unmapped. */
    boolean isMapped() {
        return buffer.byteBuffer() == null && buffer.byteArray() == null;
    }

    /**
     * Wraps a copy of a record.
     *
     * @param copy the buffer that holds the record.
     * @param offset the offset of the record's first byte.
     * @param length the record's length in bytes.
     */
    public void wrap(final DirectBuffer copy, final int offset, final int length) {
        buffer.wrap(copy, offset, length);
        header.wrap(buffer, 0);
        storedLength = length;
        storedFormat = CompactCodec.PLAIN;
    }

    /**
     * Returns the space that the record takes in its file.
     *
     * @return the length in bytes, which is less than {@link #length()} for a compact record.
     * @hidden
     */
    @Internal
    public int storedLength() {
        return storedLength;
    }

    int storedFormat() {
        return storedFormat;
    }

    RecordHeaderDecoder header() {
        return header;
    }

    @Override
    public long sequence() {
        return header.sequence();
    }

    @Override
    public long epoch() {
        return header.epoch();
    }

    @Override
    public long timeNs() {
        return header.timeNs();
    }

    @Override
    public long logPosition() {
        return header.logPosition();
    }

    @Override
    public long connection() {
        return header.connection();
    }

    @Override
    public long firstExecutionId() {
        return header.firstExecutionId();
    }

    @Override
    public int eventCount() {
        return header.eventCount();
    }

    @Override
    public DirectBuffer buffer() {
        return buffer;
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return buffer.capacity();
    }

    @Override
    public int commandOffset() {
        return RecordLayout.HEADER_LENGTH;
    }

    @Override
    public int commandLength() {
        return header.commandLength();
    }

    @Override
    public int eventsOffset() {
        return RecordLayout.length(commandLength(), 0);
    }

    @Override
    public int eventsLength() {
        return header.eventsLength();
    }

    @Override
    public long checksum() {
        return buffer.getLong(length() - RecordLayout.CHECKSUM_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }
}
