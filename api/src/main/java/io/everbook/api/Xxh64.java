package io.everbook.api;

import io.everbook.api.internal.Internal;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.nio.ByteOrder;
import java.util.zip.Checksum;

/**
 * Computes the 64-bit xxHash (xxHash fast digest algorithm, revision 0.1.1), which is the checksum of journal records.
 * The static methods are pure functions and do not allocate memory.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Read a journal with
 * {@code JournalReader} instead, which verifies the checksums.
 *
 * @hidden
 */
public final class Xxh64 {
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME_3 = 0x165667B19E3779F9L;
    private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME_5 = 0x27D4EB2F165667C5L;
    /** The JIT compiler keeps these in registers, whereas it builds a 64-bit constant again for each use. */
    private static final long[] PRIMES = {PRIME_1, PRIME_2};
    private static final int STRIPE = 32;
    private static final boolean LITTLE_ENDIAN = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private Xxh64() {
    }

    /**
     * Hashes a range of bytes.
     *
     * @param buffer the buffer that contains the bytes.
     * @param offset the offset of the first byte.
     * @param length the number of bytes.
     * @param seed the seed; the journal chains its records by passing the previous checksum.
     * @return the hash.
     */
    public static long hash(final DirectBuffer buffer, final int offset, final int length, final long seed) {
        buffer.boundsCheck(offset, length);
        final long address = buffer.addressOffset() + offset;
        return buffer.byteArray() == null
            ? hash(address, length, seed) : hash(buffer.byteArray(), address, length, seed);
    }

    /**
     * Hashes a range of off-heap memory, without bounds checks.
     *
     * @param address the address of the first byte.
     * @param length the number of bytes.
     * @param seed the seed.
     * @return the hash.
     */
    public static long hash(final long address, final int length, final long seed) {
        return length >= STRIPE && (length & Long.BYTES - 1) == 0
            ? hashWords(address, length, seed) : hash(null, address, length, seed);
    }

    /** Reads without bounds checks, because the caller is responsible for the whole range. */
    private static long hash(final byte[] array, final long address, final int length, final long seed) {
        final long end = address + length;
        final long stripesEnd = address + (length & -STRIPE);
        final long hash = (length >= STRIPE ? stripes(array, address, stripesEnd, seed) : seed + PRIME_5) + length;
        return finish(array, stripesEnd, end, hash);
    }

    private static long finish(final byte[] array, final long stripesEnd, final long end, final long before) {
        long hash = before;
        long position = stripesEnd;
        while (position + Long.BYTES <= end) {
            hash = mix(hash, longAt(array, position));
            position += Long.BYTES;
        }
        return avalanche(tail(array, position, end, hash));
    }

    private static long stripes(final byte[] array, final long from, final long end, final long seed) {
        long v1 = seed + PRIME_1 + PRIME_2;
        long v2 = seed + PRIME_2;
        long v3 = seed;
        long v4 = seed - PRIME_1;
        for (long at = from; at != end; at += STRIPE) {
            v1 = round(v1, longAt(array, at));
            v2 = round(v2, longAt(array, at + 8));
            v3 = round(v3, longAt(array, at + 16));
            v4 = round(v4, longAt(array, at + 24));
        }
        return converge(v1, v2, v3, v4);
    }

    /**
     * Hashes whole words off the heap, as every record has them. The loop is unrolled. That also makes the method too
     * long to be inlined, so that its lanes stay in registers whatever the caller keeps there.
     */
    private static long hashWords(final long from, final int length, final long seed) {
        final long end = from + (length & -STRIPE);
        long v1 = seed + PRIME_1 + PRIME_2;
        long v2 = seed + PRIME_2;
        long v3 = seed;
        long v4 = seed - PRIME_1;
        final long first = PRIMES[0];
        final long second = PRIMES[1];
        for (long at = from; at != end; at += 3 * STRIPE) {
            v1 = Long.rotateLeft(v1 + longAt(null, at) * second, 31) * first;
            v2 = Long.rotateLeft(v2 + longAt(null, at + 8) * second, 31) * first;
            v3 = Long.rotateLeft(v3 + longAt(null, at + 16) * second, 31) * first;
            v4 = Long.rotateLeft(v4 + longAt(null, at + 24) * second, 31) * first;
            if (at + STRIPE == end) {
                break;
            }
            v1 = Long.rotateLeft(v1 + longAt(null, at + 32) * second, 31) * first;
            v2 = Long.rotateLeft(v2 + longAt(null, at + 40) * second, 31) * first;
            v3 = Long.rotateLeft(v3 + longAt(null, at + 48) * second, 31) * first;
            v4 = Long.rotateLeft(v4 + longAt(null, at + 56) * second, 31) * first;
            if (at + 2 * STRIPE == end) {
                break;
            }
            v1 = Long.rotateLeft(v1 + longAt(null, at + 64) * second, 31) * first;
            v2 = Long.rotateLeft(v2 + longAt(null, at + 72) * second, 31) * first;
            v3 = Long.rotateLeft(v3 + longAt(null, at + 80) * second, 31) * first;
            v4 = Long.rotateLeft(v4 + longAt(null, at + 88) * second, 31) * first;
        }
        long hash = converge(v1, v2, v3, v4) + length;
        if ((length & 2 * Long.BYTES) != 0) {
            hash = mix(mix(hash, longAt(null, end)), longAt(null, end + Long.BYTES));
        }
        return avalanche((length & Long.BYTES) == 0 ? hash : mix(hash, longAt(null, from + length - Long.BYTES)));
    }

    private static long converge(final long v1, final long v2, final long v3, final long v4) {
        long hash = Long.rotateLeft(v1, 1) + Long.rotateLeft(v2, 7) + Long.rotateLeft(v3, 12) + Long.rotateLeft(v4, 18);
        hash = merge(hash, v1);
        hash = merge(hash, v2);
        hash = merge(hash, v3);
        return merge(hash, v4);
    }

    private static long tail(final byte[] array, final long from, final long end, final long before) {
        long hash = before;
        long position = from;
        if (position + Integer.BYTES <= end) {
            hash ^= intAt(array, position) * PRIME_1;
            hash = Long.rotateLeft(hash, 23) * PRIME_2 + PRIME_3;
            position += Integer.BYTES;
        }
        while (position < end) {
            hash ^= (UnsafeApi.getByte(array, position) & 0xFFL) * PRIME_5;
            hash = Long.rotateLeft(hash, 11) * PRIME_1;
            position++;
        }
        return hash;
    }

    private static long longAt(final byte[] array, final long position) {
        final long value = UnsafeApi.getLong(array, position);
        return LITTLE_ENDIAN ? value : Long.reverseBytes(value);
    }

    private static long intAt(final byte[] array, final long position) {
        final int value = UnsafeApi.getInt(array, position);
        return Integer.toUnsignedLong(LITTLE_ENDIAN ? value : Integer.reverseBytes(value));
    }

    private static long round(final long accumulator, final long lane) {
        return Long.rotateLeft(accumulator + lane * PRIME_2, 31) * PRIME_1;
    }

    private static long mix(final long hash, final long word) {
        return Long.rotateLeft(hash ^ round(0, word), 27) * PRIME_1 + PRIME_4;
    }

    private static long merge(final long hash, final long accumulator) {
        return (hash ^ round(0, accumulator)) * PRIME_1 + PRIME_4;
    }

    private static long avalanche(final long hash) {
        long h = hash;
        h = (h ^ (h >>> 33)) * PRIME_2;
        h = (h ^ (h >>> 29)) * PRIME_3;
        return h ^ (h >>> 32);
    }

    /**
     * The same hash with seed 0, of a stream of any length. This class is not thread safe.
     *
     * @hidden
     */
    @Internal
    public static final class Streaming implements Checksum {
        private static final long BASE = BufferUtil.ARRAY_BASE_OFFSET;

        private final byte[] stripe = new byte[STRIPE];
        private long[] lanes;
        private long length;

        /** Creates the hash of no bytes. */
        public Streaming() {
            reset();
        }

        @Override
        public void reset() {
            lanes = new long[] {PRIME_1 + PRIME_2, PRIME_2, 0, -PRIME_1};
            length = 0;
        }

        @Override
        public void update(final int value) {
            update(new byte[] {(byte) value});
        }

        @Override
        public void update(final byte[] bytes, final int offset, final int count) {
            for (int done = 0; done < count;) {
                final int filled = (int) (length % STRIPE);
                final int taken = Math.min(count - done, STRIPE - filled);
                System.arraycopy(bytes, offset + done, stripe, filled, taken);
                done += taken;
                length += taken;
                for (int i = 0; filled + taken == STRIPE && i < lanes.length; i++) {
                    lanes[i] = round(lanes[i], longAt(stripe, BASE + (long) i * Long.BYTES));
                }
            }
        }

        @Override
        public long getValue() {
            final long hash = length >= STRIPE ? converge(lanes[0], lanes[1], lanes[2], lanes[3]) : PRIME_5;
            return finish(stripe, BASE, BASE + length % STRIPE, hash + length);
        }
    }
}
