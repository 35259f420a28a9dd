package io.everbook.engine.book;

import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An off-heap table whose rows are aligned to their length, which is a power of two. In a Java array, the object header
 * would spread a row over one more cache line. Rows are initially zero. The first block doubles up to 65,536 rows or
 * has the expected size, and then the table grows by pages. Subclasses define the fields.
 */
public class OffHeapTable {
    private static final int PAGE_SHIFT = 11;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;
    private static final int DOUBLED_ROWS = 1 << 16;
    /** A block is a byte buffer, which must be smaller than 2 GiB. */
    private static final int MAX_BLOCK_ROWS = 1 << 23;

    private final int rowShift;
    /** Keeps the memory of the pages alive. */
    private final List<ByteBuffer> blocks = new ArrayList<>();
    /** Per page, the address that row 0 would have if the page extended back to it. */
    private long[] origins = {};
    /** The origin of the first block while it is the only one, otherwise 0. This saves a dependent load per access. */
    private long onlyOrigin;
    private int capacity;

    OffHeapTable(final int rows, final int rowLength) {
        rowShift = Integer.numberOfTrailingZeros(rowLength);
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

    /** Makes room for at least this many rows, in steps that are short enough to be part of a command. */
    final void grow(final int rows) {
        while (capacity < rows) {
            if (capacity < DOUBLED_ROWS) {
                replaceFirstBlock(Math.min(2 * capacity, DOUBLED_ROWS));
            } else {
                addBlock(PAGE_ROWS);
            }
        }
    }

    /** Makes room for at least this many rows, if possible in one block. */
    final void expect(final int rows) {
        if (capacity < rows && blocks.size() == 1) {
            replaceFirstBlock(BitUtil.align(Math.min(rows, MAX_BLOCK_ROWS), PAGE_ROWS));
        }
        grow(rows);
    }

    /** Frees the memory without waiting for a garbage collection. The table must not be used again. */
    final void release() {
        blocks.forEach(block -> BufferUtil.free(block));
        capacity = 0;
    }

    private void replaceFirstBlock(final int rows) {
        final ByteBuffer before = blocks.remove(0);
        final long from = onlyOrigin;
        final long length = (long) capacity << rowShift;
        capacity = 0;
        addBlock(rows);
        UnsafeApi.copyMemory(from, onlyOrigin, length);
        // The garbage collector frees the block, because a view that another thread misuses may still be reading it.
        Reference.reachabilityFence(before);
    }

    private void addBlock(final int rows) {
        final ByteBuffer block = ByteBuffer.allocateDirect(rows + 1 << rowShift);
        final long origin = BitUtil.align(BufferUtil.address(block), 1L << rowShift) - ((long) capacity << rowShift);
        final int lastPage = capacity + rows - 1 >> PAGE_SHIFT;
        if (lastPage >= origins.length) {
            origins = Arrays.copyOf(origins, 2 * lastPage + 1);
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
        return (onlyOrigin != 0 ? onlyOrigin : origin(row)) + ((long) row << rowShift);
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
