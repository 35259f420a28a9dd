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
 * An off-heap table whose rows of eight words each occupy one cache line. In a Java array, the object header would
 * spread each row over two lines. Rows are initially zero. The first block doubles up to 4 MiB, and then the table
 * grows by pages of 1 MiB. Subclasses define the fields.
 */
public abstract class CacheLineTable {
    private static final int LENGTH = 64;
    private static final int SHIFT = 6;
    private static final int PAGE_SHIFT = 14;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;
    private static final int FIRST_BLOCK_ROWS = 4 * PAGE_ROWS;

    /** Keeps the memory of the pages alive. */
    private final List<ByteBuffer> blocks = new ArrayList<>();
    /** Per page, the address that row 0 would have if the page extended back to it. */
    private long[] origins = new long[FIRST_BLOCK_ROWS / PAGE_ROWS];
    /** The origin of the first block while it is the only one, otherwise 0. This saves a dependent load per access. */
    private long onlyOrigin;
    private int capacity;

    CacheLineTable(final int rows) {
        addBlock(rows);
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

    /** Makes room for at least this many rows. */
    final void grow(final int rows) {
        while (capacity < rows) {
            if (capacity < FIRST_BLOCK_ROWS) {
                doubleFirstBlock();
            } else {
                addBlock(PAGE_ROWS);
            }
        }
    }

    private void doubleFirstBlock() {
        final ByteBuffer before = blocks.remove(0);
        final long from = origins[0];
        final int rows = capacity;
        capacity = 0;
        addBlock(Math.min(2 * rows, FIRST_BLOCK_ROWS));
        UnsafeApi.copyMemory(from, origins[0], (long) rows * LENGTH);
        BufferUtil.free(before);
    }

    private void addBlock(final int rows) {
        final ByteBuffer block = ByteBuffer.allocateDirect((rows + 1) * LENGTH);
        final long origin = BitUtil.align(BufferUtil.address(block), LENGTH) - (long) capacity * LENGTH;
        final int lastPage = capacity + rows - 1 >> PAGE_SHIFT;
        if (lastPage >= origins.length) {
            origins = Arrays.copyOf(origins, 2 * lastPage);
        }
        Arrays.fill(origins, capacity >> PAGE_SHIFT, lastPage + 1, origin);
        onlyOrigin = blocks.isEmpty() ? origin : 0;
        blocks.add(block);
        capacity += rows;
    }

    /** Returns a row's address, which is valid until the table grows. Bounds are checked if Agrona checks them. */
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
