package io.everbook.format;

import org.agrona.UnsafeApi;

import java.util.stream.IntStream;

/** Stores words without their high zero bytes, with a size of four bits each. Stateless. */
final class ShapeWords {
    /** In place of an address, for a message that does not have the shape. */
    static final long NONE = 0;
    static final int LOWEST_NIBBLE = 0xF;

    private static final long LOW_NIBBLES = 0x0F0F_0F0F_0F0F_0F0FL;
    private static final long EACH_BYTE = 0x0101_0101_0101_0101L;
    /** By size. A size above eight is damage, and yields zero so that the checksum fails. */
    private static final long[] MASKS = IntStream.rangeClosed(0, LOWEST_NIBBLE)
        .mapToLong(size -> size == 0 || size > Long.BYTES ? 0 : -1L >>> (Long.SIZE - Byte.SIZE * size)).toArray();

    private ShapeWords() {
    }

    static long size(final long word) {
        return (Long.SIZE + Byte.SIZE - 1 - Long.numberOfLeadingZeros(word)) >>> 3;
    }

    /** Writes a whole word, and returns the number of its high zero bytes, which the next word overwrites. */
    static long put(final long address, final long word) {
        UnsafeApi.putLong(address, word);
        return (long) Long.numberOfLeadingZeros(word) >>> 3;
    }

    /** Writes from 1 to 8 bytes, and none after them. The length is a constant, so no branch remains. */
    static void putSizes(final long address, final long sizes, final int length) {
        if (length >= Integer.BYTES) {
            UnsafeApi.putInt(address, (int) sizes);
            UnsafeApi.putInt(address + length - Integer.BYTES, (int) (sizes >>> Byte.SIZE * (length - Integer.BYTES)));
        } else if (length >= Short.BYTES) {
            UnsafeApi.putShort(address, (short) sizes);
            UnsafeApi.putByte(address + length - 1, (byte) (sizes >>> Byte.SIZE * (length - 1)));
        } else {
            UnsafeApi.putByte(address, (byte) sizes);
        }
    }

    /** Reads a word of a size. All eight bytes at the address must be readable. */
    static long get(final long address, final int size) {
        return UnsafeApi.getLong(address) & MASKS[size];
    }

    /** Returns the sum of up to 15 sizes. */
    static long total(final long sizes) {
        return ((sizes & LOW_NIBBLES) + (sizes >>> 4 & LOW_NIBBLES)) * EACH_BYTE >>> Long.SIZE - Byte.SIZE;
    }

    /** Whether the bytes from an address to a limit are a padding, which has up to three bytes of 0xFF. */
    static boolean isPadding(final long address, final long limit) {
        final long length = limit - address;
        return length >= 0 && length < Integer.BYTES && get(address, (int) length) == MASKS[(int) length];
    }
}
