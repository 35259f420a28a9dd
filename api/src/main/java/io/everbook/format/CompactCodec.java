package io.everbook.format;

import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Converts between a plain record, which is stored format 1, and the compact stored format 2:
 * <pre>
 *   0          8        16             20              22       24
 *   +----------+--------+--------------+---------------+--------+-------+-------+---------+----------+
 *   | sequence | timeNs | eventsLength | commandLength | -2     | sizes | words | padding | checksum |
 *   +----------+--------+--------------+---------------+--------+-------+-------+---------+----------+
 * </pre>
 * The words are the record's 8-byte words from offset 24 up to the checksum, with the epoch in place of the two
 * lengths, and a final zero if their number is odd. Each is XORed with its {@link Predictions prediction} and stored
 * without its high zero bytes. The sizes take four bits per word, the low half of a byte first. Bytes of 0xFF pad to a
 * multiple of four.
 *
 * <p>Both formats begin with the sequence and end with the same checksum. The negated format number lies where format 1
 * has the highest bytes of the time, which is never negative. Stored journals depend on every detail, so any change
 * needs a new number.
 *
 * <p>A codec is not thread-safe, and each call overwrites the previous result. It allocates only when it is created.
 */
public final class CompactCodec {
    public static final int PLAIN = 1;
    public static final int COMPACT = 2;
    public static final int SHAPED = 3;
    /** Longer records are rare and stay in format 1, so that no buffer has to grow. */
    public static final int MAX_RECORD_LENGTH = 32 * 1024;
    /** The length of the fixed fields and the checksum. */
    public static final int MIN_STORED_LENGTH = 32;
    /** The result for a record that cannot be converted. */
    public static final int NONE = -1;
    static final int HEADER = RecordHeaderDecoder.ENCODED_LENGTH;
    static final int CHECKSUM = Long.BYTES;

    private static final int TIME = 8;
    private static final int EVENTS_LENGTH = 16;
    private static final int COMMAND_LENGTH = 20;
    private static final int FORMAT = 22;
    private static final int WORDS = 24;
    private static final int PLAIN_EPOCH = RecordHeaderDecoder.epochEncodingOffset();
    private static final int PLAIN_TIME = RecordHeaderDecoder.timeNsEncodingOffset();
    private static final int PLAIN_COMMAND_LENGTH = RecordHeaderDecoder.commandLengthEncodingOffset();
    private static final int PLAIN_EVENTS_LENGTH = RecordHeaderDecoder.eventsLengthEncodingOffset();
    private static final int PAIR = 2 * Long.BYTES;
    /** Compaction works in place. The input starts this far after the output, which therefore never overtakes it. */
    private static final int HEAD_START = MAX_RECORD_LENGTH / PAIR + PAIR;

    private final UnsafeBuffer memory = new UnsafeBuffer(ByteBuffer.allocateDirect(HEAD_START + MAX_RECORD_LENGTH));
    private final long result = memory.addressOffset();

    public CompactCodec() {
    }

    /** Returns the format number of a stored record. One that is too short for any format counts as format 1. */
    public static int format(final long stored, final int length) {
        final int mark = length < MIN_STORED_LENGTH ? 0 : UnsafeApi.getShort(stored + FORMAT);
        return mark < 0 ? -mark : PLAIN;
    }

    /** Returns the off-heap buffer that begins with the last result. */
    public UnsafeBuffer result() {
        return memory;
    }

    public long resultAddress() {
        return result;
    }

    /**
     * Compacts a record whose lengths have been validated.
     *
     * @return the length of the result, or {@link #NONE} if the record is unsuitable or would not become shorter.
     */
    public int compact(final long record, final int length) {
        if (length > MAX_RECORD_LENGTH || length % Long.BYTES != 0) {
            return NONE;
        }
        final int commandLength = UnsafeApi.getInt(record + PLAIN_COMMAND_LENGTH);
        final int eventsLength = UnsafeApi.getInt(record + PLAIN_EVENTS_LENGTH);
        final long copy = result + HEAD_START;
        UnsafeApi.copyMemory(record, copy, length);
        UnsafeApi.putLong(copy + PLAIN_COMMAND_LENGTH, UnsafeApi.getLong(record + PLAIN_EPOCH));
        UnsafeApi.putLong(copy + length - CHECKSUM, 0);
        Predictions.apply(record, copy, commandLength, eventsLength);

        UnsafeApi.putLong(result, UnsafeApi.getLong(record));
        UnsafeApi.putLong(result + TIME, UnsafeApi.getLong(record + PLAIN_TIME));
        UnsafeApi.putInt(result + EVENTS_LENGTH, eventsLength);
        UnsafeApi.putShort(result + COMMAND_LENGTH, (short) commandLength);
        UnsafeApi.putShort(result + FORMAT, (short) -COMPACT);
        final long end = pack(copy + WORDS, result + WORDS, pairs(length));
        final int padded = BitUtil.align((int) (end - result), Integer.BYTES);
        UnsafeApi.putInt(end, -1);
        UnsafeApi.putLong(result + padded, UnsafeApi.getLong(record + length - CHECKSUM));
        return padded + CHECKSUM < length ? padded + CHECKSUM : NONE;
    }

    /** Does the same, but prefers {@linkplain ShapeCodec format 3}. */
    public int compactByShape(final long record, final int length) {
        final int stored = length > MAX_RECORD_LENGTH ? NONE : ShapeCodec.compact(record, length, result);
        if (stored == NONE) {
            return compact(record, length);
        }
        UnsafeApi.putLong(result + stored - CHECKSUM, UnsafeApi.getLong(record + length - CHECKSUM));
        return stored;
    }

    static int eventsOffset(final int commandLength) {
        return HEADER + BitUtil.align(commandLength, Long.BYTES);
    }

    private static int pairs(final int recordLength) {
        return (recordLength - WORDS) / PAIR;
    }

    /** Has no branch on the data: it writes each word whole, and the next word overwrites the zeros. */
    private static long pack(final long words, final long sizes, final int pairs) {
        final long end = sizes + pairs;
        long to = end;
        for (long from = words, next = sizes; next != end; from += PAIR, next++) {
            final long first = UnsafeApi.getLong(from);
            final long second = UnsafeApi.getLong(from + Long.BYTES);
            final int firstSize = (int) ShapeWords.size(first);
            final int secondSize = (int) ShapeWords.size(second);
            UnsafeApi.putByte(next, (byte) (firstSize | secondSize << 4));
            UnsafeApi.putLong(to, first);
            UnsafeApi.putLong(to + firstSize, second);
            to += firstSize + secondSize;
        }
        return to;
    }

    /**
     * Expands a stored record. Whatever the bytes are, it reads none outside them. The caller verifies the checksum.
     *
     * @return the length of the result, or {@link #NONE} if the bytes are not a well-formed record of format 2.
     */
    public int expand(final long stored, final int storedLength) {
        final int format = format(stored, storedLength);
        if (format != COMPACT) {
            return format == SHAPED
                ? ShapeCodec.expand(stored, storedLength, result, memory.capacity()) : NONE;
        }
        final int commandLength = UnsafeApi.getChar(stored + COMMAND_LENGTH);
        final int eventsLength = UnsafeApi.getInt(stored + EVENTS_LENGTH);
        final int fixed = eventsOffset(commandLength) + CHECKSUM;
        if (eventsLength < 0 || eventsLength > MAX_RECORD_LENGTH - fixed || eventsLength % Long.BYTES != 0) {
            return NONE;
        }
        final int length = fixed + eventsLength;
        final long checksum = stored + storedLength - CHECKSUM;
        UnsafeApi.putLong(result + length - CHECKSUM, 0);
        if (!unpack(stored + WORDS, checksum, result + WORDS, pairs(length))
            || UnsafeApi.getLong(result + length - CHECKSUM) != 0) {
            return NONE;
        }
        UnsafeApi.putLong(result, UnsafeApi.getLong(stored));
        UnsafeApi.putLong(result + PLAIN_EPOCH, UnsafeApi.getLong(result + PLAIN_COMMAND_LENGTH));
        UnsafeApi.putLong(result + PLAIN_TIME, UnsafeApi.getLong(stored + TIME));
        UnsafeApi.putLong(result + PLAIN_COMMAND_LENGTH, commandLength | (long) eventsLength << Integer.SIZE);
        UnsafeApi.putLong(result + length - CHECKSUM, UnsafeApi.getLong(checksum));
        Predictions.apply(result, result, commandLength, eventsLength);
        return length;
    }

    /** A whole word can be read at any address up to the limit, because the checksum follows. */
    private static boolean unpack(final long sizes, final long limit, final long words, final int pairs) {
        final long end = sizes + pairs;
        long from = end;
        for (long to = words, next = sizes; next != end; to += PAIR, next++) {
            final int both = UnsafeApi.getByte(next);
            final int firstSize = both & 0xF;
            final int secondSize = both >> 4 & 0xF;
            final long second = from + firstSize;
            if (second > limit) {
                return false;
            }
            UnsafeApi.putLong(to, ShapeWords.get(from, firstSize));
            UnsafeApi.putLong(to + Long.BYTES, ShapeWords.get(second, secondSize));
            from = second + secondSize;
        }
        return ShapeWords.isPadding(from, limit);
    }
}
