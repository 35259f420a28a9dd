package io.everbook.engine.book;

import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.freeze.SavedPieces;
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
public class OffHeapTable implements Freeze.Table {
    private static final int PAGE_SHIFT = 11;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;
    private static final int DOUBLED_ROWS = 1 << 16;
    /** A block is a byte buffer, which must be smaller than 2 GiB. */
    private static final int MAX_BLOCK_ROWS = 1 << 23;
    /** A snapshot makes the table copy this many bytes before it changes one of them. */
    private static final int PIECE_SHIFT = 11;

    private final int rowShift;
    /** Keeps the memory of the pages alive. */
    private transient List<ByteBuffer> blocks = new ArrayList<>();
    /** Per page, the address that row 0 would have if the page extended back to it. */
    private transient long[] origins = {};
    /** The origin of the first block while it is the only one, otherwise 0. This saves a dependent load per access. */
    private transient long onlyOrigin;
    /** The same, but 0 while a snapshot needs pieces to be saved. */
    private transient long writableOrigin;
    private transient SavedPieces saved;
    private transient int capacity;

    OffHeapTable(final int rows, final int rowLength) {
        rowShift = Integer.numberOfTrailingZeros(rowLength);
        addBlock(rows);
    }

    final long get(final int row, final int offset) {
        return UnsafeApi.getLong(at(row) + offset);
    }

    final void put(final int row, final int offset, final long value) {
        UnsafeApi.putLong(edit(row) + offset, value);
    }

    final int getInt(final int row, final int offset) {
        return UnsafeApi.getInt(at(row) + offset);
    }

    final void putInt(final int row, final int offset, final int value) {
        UnsafeApi.putInt(edit(row) + offset, value);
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
        writableOrigin = saved == null ? onlyOrigin : 0;
        blocks.add(block);
        capacity += rows;
    }

    /** Returns a row's address for reading, until the table grows. Bounds are checked if Agrona checks them. */
    final long at(final int row) {
        if (DirectBuffer.SHOULD_BOUNDS_CHECK) {
            check(row);
        }
        return (onlyOrigin != 0 ? onlyOrigin : origin(row)) + ((long) row << rowShift());
    }

    /** Returns a row's address for writing, until the table grows or the command ends. */
    final long edit(final int row) {
        if (DirectBuffer.SHOULD_BOUNDS_CHECK) {
            check(row);
        }
        return (writableOrigin != 0 ? writableOrigin : savedOrigin(row)) + ((long) row << rowShift());
    }

    /** A table of the hot path returns a constant, which saves a load and a register in each access. */
    int rowShift() {
        return rowShift;
    }

    private long savedOrigin(final int row) {
        if (saved != null) {
            saved = saved.save(row >>> PIECE_SHIFT - rowShift);
            writableOrigin = saved == null ? onlyOrigin : 0;
        }
        return origin(row);
    }

    private long origin(final int row) {
        return origins[row >>> PAGE_SHIFT];
    }

    private void check(final int row) {
        if (row < 0 || row >= capacity) {
            throw new IndexOutOfBoundsException("row " + row + " of " + capacity);
        }
    }

    @Override
    public final void freezeInto(final Object copy, final Freeze freeze) {
        final Source source = new Source(List.copyOf(blocks), origins.clone(), capacity, rowShift);
        final SavedPieces pieces = new SavedPieces(freeze, source.pieces(), source::save, saved);
        saved = pieces;
        writableOrigin = 0;
        freeze.onComplete(() -> ((OffHeapTable) copy).fill(source, pieces, freeze));
    }

    /** Copies all pieces at once, so that the engine soon need not save any more. */
    private void fill(final Source source, final SavedPieces pieces, final Freeze freeze) {
        blocks = new ArrayList<>();
        origins = new long[0];
        freeze.onEnd(this::release);
        addBlock(Math.min(source.rows, DOUBLED_ROWS));
        for (int piece = 0; piece < source.pieces(); piece++) {
            if (source.firstRow(piece) == capacity) {
                addBlock(Math.min(source.rows - capacity, DOUBLED_ROWS));
            }
            final long to = at(source.firstRow(piece));
            source.copy(piece, null, to);
            if (pieces.take(piece) instanceof byte[] bytes) {
                UnsafeApi.copyMemory(bytes, BufferUtil.ARRAY_BASE_OFFSET, null, to, bytes.length);
            }
        }
        pieces.release();
    }

    /** The memory that the table had at a freeze, which stays allocated even if the table replaces it. */
    private record Source(List<ByteBuffer> blocks, long[] origins, int rows, int rowShift) {
        int pieces() {
            return (rows - 1 >> PIECE_SHIFT - rowShift) + 1;
        }

        int firstRow(final int piece) {
            return piece << PIECE_SHIFT - rowShift;
        }

        int length(final int piece) {
            return Math.min(rows - firstRow(piece), firstRow(1)) << rowShift;
        }

        byte[] save(final int piece) {
            final byte[] bytes = new byte[length(piece)];
            copy(piece, bytes, BufferUtil.ARRAY_BASE_OFFSET);
            return bytes;
        }

        void copy(final int piece, final byte[] array, final long offset) {
            final int row = firstRow(piece);
            UnsafeApi.copyMemory(
                null, origins[row >>> PAGE_SHIFT] + ((long) row << rowShift), array, offset, length(piece));
            Reference.reachabilityFence(blocks);
        }
    }
}
