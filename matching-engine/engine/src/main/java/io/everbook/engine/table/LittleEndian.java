package io.everbook.engine.table;

import org.agrona.UnsafeApi;

import java.nio.ByteOrder;

/**
 * Reads and writes little-endian integers at off-heap addresses. The hot path uses it with the generated codecs'
 * offsets, because a flyweight goes through its buffer again for every field. There are no bounds checks, so callers
 * must ensure that the address is valid.
 */
public final class LittleEndian {
    private static final boolean NATIVE = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private LittleEndian() {
    }

    /**
     * Reads an int64.
     *
     * @param address the address of its first byte.
     */
    public static long getLong(final long address) {
        final long value = UnsafeApi.getLong(address);
        return NATIVE ? value : Long.reverseBytes(value);
    }

    /**
     * Reads an int32.
     *
     * @param address the address of its first byte.
     */
    public static int getInt(final long address) {
        final int value = UnsafeApi.getInt(address);
        return NATIVE ? value : Integer.reverseBytes(value);
    }

    /**
     * Reads a uint16.
     *
     * @param address the address of its first byte.
     */
    public static int getUnsignedShort(final long address) {
        final short value = UnsafeApi.getShort(address);
        return (NATIVE ? value : Short.reverseBytes(value)) & 0xFFFF;
    }

    /** Reads a uint8. */
    public static int getUnsignedByte(final long address) {
        return UnsafeApi.getByte(address) & 0xFF;
    }

    /**
     * Writes an int64.
     *
     * @param address the address of its first byte.
     */
    public static void putLong(final long address, final long value) {
        UnsafeApi.putLong(address, NATIVE ? value : Long.reverseBytes(value));
    }

    /**
     * Writes an int32.
     *
     * @param address the address of its first byte.
     */
    public static void putInt(final long address, final int value) {
        UnsafeApi.putInt(address, NATIVE ? value : Integer.reverseBytes(value));
    }

    /**
     * Writes a uint16.
     *
     * @param address the address of its first byte.
     * @param value   the value to write, its lower 16 bits.
     */
    public static void putShort(final long address, final int value) {
        UnsafeApi.putShort(address, NATIVE ? (short) value : Short.reverseBytes((short) value));
    }

    /**
     * Writes a uint8.
     *
     * @param value the value to write, its lower 8 bits.
     */
    public static void putByte(final long address, final int value) {
        UnsafeApi.putByte(address, (byte) value);
    }

    /**
     * Moves a field's value to its place in the word that contains it. Writing whole words lets the CPU forward them
     * to the checksum, which would otherwise wait until all earlier writes have reached the cache.
     */
    public static long inWord(final int offset, final int value) {
        return Integer.toUnsignedLong(value) << offset % Long.BYTES * Byte.SIZE;
    }
}
