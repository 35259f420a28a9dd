package io.everbook.site.replication;

import io.everbook.api.JournalRecord;
import io.everbook.journal.RecordLayout;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Delta-encodes the records in one feed message, because traffic between providers is charged by the byte and each
 * packet also has a fixed cost.
 *
 * <p>A record is the int16 length of its command followed by 64-bit words: time, log position, connection, checksum,
 * and the command padded with zeros to a pair of words. Each word is XORed with the previous word at the same index in
 * this message, and its high zero bytes are dropped. A byte before each pair holds the two remaining lengths, the first
 * in its low four bits. All values are little-endian. Not thread safe.
 */
final class RecordDeltaCodec {
    private static final int HEAD = 4 * Long.BYTES;
    private static final int PAIR = 2 * Long.BYTES;
    private static final int LONGEST = BitUtil.align(HEAD + RecordLayout.MAX_COMMAND_LENGTH, PAIR);

    /** What writing or reading a record may touch from where it begins: words are moved whole. */
    static final int ROOM = Short.BYTES + LONGEST / PAIR + LONGEST + PAIR;
    static final int MALFORMED = -1;

    private final UnsafeBuffer last = new UnsafeBuffer(new byte[LONGEST]);
    private final UnsafeBuffer next = new UnsafeBuffer(new byte[LONGEST]);
    private int used;
    private int commandLength;

    /** Resets the state for a new message. */
    void clear() {
        last.setMemory(0, used, (byte) 0);
        used = 0;
    }

    /** Encodes a record and returns its end offset. */
    int put(final JournalRecord record, final MutableDirectBuffer to, final int offset) {
        final int end = extend(record.commandLength());
        next.putLong(end - PAIR, 0);
        next.putLong(end - Long.BYTES, 0);
        next.putLong(0, record.timeNs(), LITTLE_ENDIAN);
        next.putLong(8, record.logPosition(), LITTLE_ENDIAN);
        next.putLong(16, record.connection(), LITTLE_ENDIAN);
        next.putLong(24, record.checksum(), LITTLE_ENDIAN);
        next.putBytes(HEAD, record.buffer(), record.commandOffset(), commandLength);
        to.putShort(offset, (short) commandLength, LITTLE_ENDIAN);
        int at = offset + Short.BYTES;
        for (int word = 0; word < end; word += PAIR) {
            final int first = putWord(word, to, at + 1);
            final int second = putWord(word + Long.BYTES, to, at + 1 + first);
            to.putByte(at, (byte) (first | second << 4));
            at += 1 + first + second;
        }
        return at;
    }

    /** Decodes a record for {@link #give}, and returns its end offset or MALFORMED. */
    int take(final DirectBuffer from, final int offset, final int limit) {
        final int length = from.getShort(offset, LITTLE_ENDIAN);
        if (length < 0 || length > RecordLayout.MAX_COMMAND_LENGTH) {
            return MALFORMED;
        }
        final int end = extend(length);
        int at = offset + Short.BYTES;
        for (int word = 0; word < end; word += PAIR) {
            final int first = from.getByte(at) & 0xF;
            final int second = from.getByte(at) >> 4 & 0xF;
            if (first > Long.BYTES || second > Long.BYTES) {
                return MALFORMED;
            }
            takeWord(word, from, at + 1, first);
            takeWord(word + Long.BYTES, from, at + 1 + first, second);
            at += 1 + first + second;
        }
        return at <= limit ? at : MALFORMED;
    }

    /** Hands on the record that was read last. */
    boolean give(final StandbyFeedReceiver.Sink sink) {
        return sink.onRecord(word(last, 0), word(last, 8), word(last, 16), word(last, 24), last, HEAD, commandLength);
    }

    private int extend(final int length) {
        final int end = BitUtil.align(HEAD + length, PAIR);
        commandLength = length;
        used = Math.max(used, end);
        return end;
    }

    private int putWord(final int word, final MutableDirectBuffer to, final int at) {
        final long difference = word(next, word) ^ word(last, word);
        last.putLong(word, next.getLong(word));
        to.putLong(at, difference, LITTLE_ENDIAN);
        return Long.BYTES - Long.numberOfLeadingZeros(difference) / Byte.SIZE;
    }

    private void takeWord(final int word, final DirectBuffer from, final int at, final int bytes) {
        if (bytes > 0) {
            final long difference = word(from, at) & -1L >>> Long.SIZE - bytes * Byte.SIZE;
            last.putLong(word, word(last, word) ^ difference, LITTLE_ENDIAN);
        }
    }

    private static long word(final DirectBuffer buffer, final int at) {
        return buffer.getLong(at, LITTLE_ENDIAN);
    }
}
