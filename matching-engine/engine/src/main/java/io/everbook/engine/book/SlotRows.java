package io.everbook.engine.book;

import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.freeze.SharedPages;
import org.agrona.BufferUtil;
import org.agrona.UnsafeApi;

import java.util.Objects;

/**
 * A table whose fields have the three bytes that an order's slot needs. It grows by pages and never copies a row. Rows
 * begin as zeros.
 */
final class SlotRows implements Freeze.Table {
    static final int FIELD_BITS = 24;

    private static final int FIELD_BYTES = FIELD_BITS / Byte.SIZE;
    private static final int PAGE_SHIFT = 10;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;

    private final int rowBytes;
    private final SharedPages<byte[]> pages = new SharedPages<>(new byte[0][], byte[]::clone);
    private transient byte[][] readable = pages.all();
    private int capacity;

    SlotRows(final int fields) {
        rowBytes = fields * FIELD_BYTES;
    }

    /** Makes room for all rows up to the given one, and returns the number of rows that have room. */
    int reserve(final int row) {
        for (; capacity <= row; capacity += PAGE_ROWS) {
            pages.put(capacity >>> PAGE_SHIFT, new byte[PAGE_ROWS * rowBytes]);
            readable = pages.all();
        }
        return capacity;
    }

    int get(final int row, final int field) {
        final byte[] page = reserved(readable[row >>> PAGE_SHIFT]);
        final long at = offset(row, field);
        return UnsafeApi.getChar(page, at) | (UnsafeApi.getByte(page, at + Character.BYTES) & 0xFF) << Character.SIZE;
    }

    /** Stores the lowest 24 bits of a value. */
    void set(final int row, final int field, final int value) {
        final byte[] page = reserved(pages.edit(row >>> PAGE_SHIFT));
        final long at = offset(row, field);
        UnsafeApi.putChar(page, at, (char) value);
        UnsafeApi.putByte(page, at + Character.BYTES, (byte) (value >>> Character.SIZE));
    }

    private static byte[] reserved(final byte[] page) {
        return Objects.requireNonNull(page, "row is not reserved");
    }

    private long offset(final int row, final int field) {
        return BufferUtil.ARRAY_BASE_OFFSET + (row & PAGE_ROWS - 1) * rowBytes + field * FIELD_BYTES;
    }

    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        ((SlotRows) copy).readable = readable.clone();
    }
}
