package io.everbook.api;

import io.everbook.protocol.MemoEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Finds what {@link Command#memo} has put behind a command. Any thread.
 */
public final class Memos {
    static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + Integer.BYTES;

    /** Block length 0, template, schema, and the version that brought it. */
    private static final long HEADER =
        2L << 48 | (long) MemoEncoder.SCHEMA_ID << 32 | (long) MemoEncoder.TEMPLATE_ID << 16;

    private Memos() {
    }

    /**
     * The memo of a record's command, whether that was accepted or not. Any trader can write any bytes there.
     *
     * @param record any.
     * @return a copy; null if there is none.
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
     * Whether some bytes are one whole memo. Allocates nothing.
     *
     * @param buffer holding them.
     * @param offset of the first, behind a command's block.
     * @param length of all that follow there; may be negative.
     * @return true if so.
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
