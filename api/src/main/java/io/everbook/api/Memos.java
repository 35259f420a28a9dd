package io.everbook.api;

import io.everbook.protocol.MemoEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Reads the memo that {@link Command#memo} appends to a command. This class is thread safe.
 */
public final class Memos {
    static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + Integer.BYTES;

    /** The memo's message header: block length 0, template id, schema id, and the version that introduced it. */
    private static final long HEADER =
        2L << 48 | (long) MemoEncoder.SCHEMA_ID << 32 | (long) MemoEncoder.TEMPLATE_ID << 16;

    private Memos() {
    }

    /**
     * Returns the memo of a record's command, whether or not the command was accepted. Treat the result as untrusted
     * input, because a trader can send any bytes.
     *
     * @param record the journal record.
     * @return a copy of the memo, or null if there is none.
     */
    public static byte[] of(final JournalRecord record) {
        if (record.commandLength() < HEADER_LENGTH) {
            return null;
        }
        final int block = Short.toUnsignedInt(record.buffer().getShort(record.commandOffset(), LITTLE_ENDIAN));
        final int offset = record.commandOffset() + MessageHeaderEncoder.ENCODED_LENGTH + block;
        final int length = record.commandOffset() + record.commandLength() - offset;
        if (!isMemo(record.buffer(), offset, length)) {
            return null;
        }
        final byte[] memo = new byte[length - HEADER_LENGTH];
        record.buffer().getBytes(offset + HEADER_LENGTH, memo);
        return memo;
    }

    /**
     * Checks whether a range of bytes is exactly one memo. This method does not allocate memory.
     *
     * @param buffer the buffer that contains the bytes.
     * @param offset the offset of the first byte after a command's block.
     * @param length the number of bytes after the block; may be negative.
     * @return true if the range is a complete memo.
     */
    public static boolean isMemo(final DirectBuffer buffer, final int offset, final int length) {
        return length >= HEADER_LENGTH && buffer.getLong(offset, LITTLE_ENDIAN) == HEADER
            && buffer.getInt(offset + MessageHeaderEncoder.ENCODED_LENGTH, LITTLE_ENDIAN) == length - HEADER_LENGTH;
    }

    static int put(final MutableDirectBuffer buffer, final int offset, final byte[] memo) {
        buffer.putLong(offset, HEADER, LITTLE_ENDIAN);
        buffer.putInt(offset + MessageHeaderEncoder.ENCODED_LENGTH, memo.length, LITTLE_ENDIAN);
        buffer.putBytes(offset + HEADER_LENGTH, memo);
        return HEADER_LENGTH + memo.length;
    }
}
