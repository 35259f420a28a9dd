package io.everbook.engine.book;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A table of rows of eight words off the heap, each in one cache line, which an array's header would shift across two.
 * Rows begin as zeros. The table grows by pages of 4 MiB; only the first page starts smaller and doubles. Subclasses
 * define what the rows hold.
 */
public abstract class Lines {
    private static final int LENGTH = 64;
    private static final int SHIFT = 6;
    private static final int PAGE_SHIFT = 16;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;

    /** Keeps the memory of the pages alive. */
    private final List<ByteBuffer> pages = new ArrayList<>();
    /** Per page, the address that row 0 would have if the page extended back to it. */
    private long[] origins = new long[1];
    /** The origin of the first page while it is the only one, otherwise 0. This saves a dependent load per access. */
    private long onlyOrigin;
    private int capacity;

    Lines(final int rows) {
        addPage(rows);
    }

    final long get(final int row, final int offset) {
        return UnsafeApi.getLong(at(row) + offset);
    }

    final void put(final int row, final int offset, final long value) {
        UnsafeApi.putLong(at(row) + offset, value);
    }

    final int getInt(final int row, final int offset) {
        return UnsafeApi.getInt(at(row) + offset);
    }

    final void putInt(final int row, final int offset, final int value) {
        UnsafeApi.putInt(at(row) + offset, value);
    }

    final int capacity() {
        return capacity;
    }

    /** Makes room for at least this many rows. */
    final void grow(final int rows) {
        while (capacity < rows) {
            if (capacity < PAGE_ROWS) {
                doubleFirstPage();
            } else {
                addPage(PAGE_ROWS);
            }
        }
    }

    private void doubleFirstPage() {
        final ByteBuffer before = pages.remove(0);
        final long from = origins[0];
        final int rows = capacity;
        addPage(Math.min(2 * rows, PAGE_ROWS));
        UnsafeApi.copyMemory(from, origins[0], (long) rows * LENGTH);
        BufferUtil.free(before);
    }

    private void addPage(final int rows) {
        final ByteBuffer page = ByteBuffer.allocateDirect((rows + 1) * LENGTH);
        final int firstRow = pages.size() * PAGE_ROWS;
        if (pages.size() == origins.length) {
            origins = Arrays.copyOf(origins, 2 * origins.length);
        }
        origins[pages.size()] = BitUtil.align(BufferUtil.address(page), LENGTH) - (long) firstRow * LENGTH;
        pages.add(page);
        onlyOrigin = pages.size() == 1 ? origins[0] : 0;
        capacity = firstRow + rows;
    }

    /** Where a row lies until the table grows; checked where Agrona's buffers are. */
    final long at(final int row) {
        if (DirectBuffer.SHOULD_BOUNDS_CHECK) {
            check(row);
        }
        return (onlyOrigin != 0 ? onlyOrigin : origin(row)) + ((long) row << SHIFT);
    }

    private long origin(final int row) {
        return origins[row >>> PAGE_SHIFT];
    }

    private void check(final int row) {
        if (row < 0 || row >= capacity) {
            throw new IndexOutOfBoundsException("row " + row + " of " + capacity);
        }
    }
}
