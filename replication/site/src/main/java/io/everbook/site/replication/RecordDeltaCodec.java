package io.everbook.site.replication;

import io.everbook.api.JournalRecord;
import io.everbook.client.compact.WordDelta;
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
 * and the command padded with zeros to a pair of words. The words are encoded as a {@link WordDelta} from the previous
 * words at the same indexes in this message. Not thread safe.
 */
final class RecordDeltaCodec {
    private static final int HEAD = 4 * Long.BYTES;
    private static final int PAIR = WordDelta.PAIR;
    private static final int LONGEST = BitUtil.align(HEAD + RecordLayout.MAX_COMMAND_LENGTH, PAIR);

    /** What writing or reading a record may touch from where it begins: words are moved whole. */
    static final int ROOM = Short.BYTES + WordDelta.room(LONGEST) + PAIR;
    static final int MALFORMED = WordDelta.MALFORMED;

    /** Holds the previous record, followed by the one being encoded. */
    private final UnsafeBuffer last = new UnsafeBuffer(new byte[2 * LONGEST]);
    private final UnsafeBuffer next = new UnsafeBuffer(last, LONGEST, LONGEST);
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
        final int at = WordDelta.encode(last, LONGEST, 0, end, to, offset + Short.BYTES);
        last.putBytes(0, next, 0, end);
        return at;
    }

    /** Decodes a record for {@link #give}, and returns its end offset or MALFORMED. */
    int take(final DirectBuffer from, final int offset, final int limit) {
        final int length = from.getShort(offset, LITTLE_ENDIAN);
        if (length < 0 || length > RecordLayout.MAX_COMMAND_LENGTH) {
            return MALFORMED;
        }
        final int at = WordDelta.decode(last, 0, 0, extend(length), from, offset + Short.BYTES);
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

    private static long word(final DirectBuffer buffer, final int at) {
        return buffer.getLong(at, LITTLE_ENDIAN);
    }
}
