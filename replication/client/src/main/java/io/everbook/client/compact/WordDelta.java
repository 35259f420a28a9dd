package io.everbook.client.compact;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Encodes 64-bit words as their difference from similar reference words. Each word is XORed with its reference, and the
 * high zero bytes of the result are dropped. A byte before each pair of words holds their two remaining lengths, the
 * first in its low four bits. All values are little-endian. This class is stateless.
 */
public final class WordDelta {
    /** The length of a pair of words. All unencoded lengths are multiples of it. */
    public static final int PAIR = 2 * Long.BYTES;
    /** The result of decoding invalid bytes. */
    public static final int MALFORMED = -1;

    private WordDelta() {
    }

    /** Returns how many encoded bytes may be touched for an unencoded length, because words are moved whole. */
    public static int room(final int length) {
        return length / PAIR + length;
    }

    /** Encodes words whose references are in the same buffer, and returns the end offset in the target. */
    public static int encode(
        final DirectBuffer words, final int offset, final int reference, final int length,
        final MutableDirectBuffer target, final int targetOffset) {
        int at = targetOffset;
        for (int low = 0, high = Long.BYTES; low < length; low += PAIR, high += PAIR) {
            final int first = put(target, at + 1, word(words, offset + low) ^ word(words, reference + low));
            final int second = put(target, at + 1 + first, word(words, offset + high) ^ word(words, reference + high));
            target.putByte(at, (byte) (first | second << 4));
            at += 1 + first + second;
        }
        return at;
    }

    /** Decodes words, which may replace their references. Returns the end offset in the source, or MALFORMED. */
    public static int decode(
        final MutableDirectBuffer words, final int offset, final int reference, final int length,
        final DirectBuffer source, final int sourceOffset) {
        int at = sourceOffset;
        for (int low = 0, high = Long.BYTES; low < length; low += PAIR, high += PAIR) {
            final int lengths = source.getByte(at++);
            final int first = lengths & 0xF;
            final int second = lengths >> 4 & 0xF;
            if (first > Long.BYTES || second > Long.BYTES) {
                return MALFORMED;
            }
            words.putLong(offset + low, word(words, reference + low) ^ get(source, at, first), LITTLE_ENDIAN);
            at += first;
            words.putLong(offset + high, word(words, reference + high) ^ get(source, at, second), LITTLE_ENDIAN);
            at += second;
        }
        return at;
    }

    private static int put(final MutableDirectBuffer target, final int at, final long difference) {
        target.putLong(at, difference, LITTLE_ENDIAN);
        return Long.BYTES - (Long.numberOfLeadingZeros(difference) >> 3);
    }

    /** The mask is shifted in two halves, because Java ignores a shift by 64 bits. */
    private static long get(final DirectBuffer source, final int at, final int bytes) {
        return word(source, at) & ~(-1L << 4 * bytes << 4 * bytes);
    }

    private static long word(final DirectBuffer buffer, final int at) {
        return buffer.getLong(at, LITTLE_ENDIAN);
    }
}
