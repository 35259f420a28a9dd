package io.everbook.engine.work;

import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A binary min-heap of rows of unsigned numbers, compared column by column. It replaces a sort, which could not be
 * interrupted. A snapshot keeps its layout.
 */
public final class RowHeap {
    private final LongTable rows = new LongTable();
    /** The row that is being added or moved. */
    private final long[] loose;
    private long size;

    RowHeap(final int columns) {
        loose = new long[columns];
    }

    /** {@return whether it holds nothing} */
    public boolean isEmpty() {
        return size == 0;
    }

    /**
     * Sets a column of the row that {@link #add} inserts.
     *
     * @param column the column's index.
     */
    public RowHeap with(final int column, final long value) {
        loose[column] = value;
        return this;
    }

    /** Inserts the row whose columns were just set. */
    public void add() {
        long hole = size++;
        store(hole);
        while (hole > 0 && isBefore(hole, (hole - 1) / 2)) {
            copy((hole - 1) / 2, hole);
            hole = (hole - 1) / 2;
            store(hole);
        }
    }

    /**
     * Removes the smallest row.
     *
     * @param column the column's index.
     */
    public long take(final int column) {
        final long value = get(0, column);
        final long last = --size;
        long hole = 0;
        for (long child = smallerChild(hole); child < size && isBefore(child, last); child = smallerChild(hole)) {
            copy(child, hole);
            hole = child;
        }
        copy(last, hole);
        return value;
    }

    long size() {
        return size;
    }

    /** Row 0 is the smallest. */
    long get(final long row, final int column) {
        return rows.get(row * loose.length + column);
    }

    private long smallerChild(final long row) {
        final long left = 2 * row + 1;
        return left + 1 < size && isBefore(left + 1, left) ? left + 1 : left;
    }

    private boolean isBefore(final long row, final long other) {
        int order = 0;
        for (int column = 0; column < loose.length && order == 0; column++) {
            order = Long.compareUnsigned(get(row, column), get(other, column));
        }
        return order < 0;
    }

    private void copy(final long from, final long to) {
        for (int column = 0; column < loose.length; column++) {
            rows.set(to * loose.length + column, get(from, column));
        }
    }

    private void store(final long row) {
        for (int column = 0; column < loose.length; column++) {
            rows.set(row * loose.length + column, loose[column]);
        }
    }

    void write(final LongConsumer out) {
        out.accept(size);
        for (long word = 0; word < size * loose.length; word++) {
            out.accept(rows.get(word));
        }
    }

    void read(final LongSupplier in) {
        size = Words.within("the rows of a heap", in, 0, Integer.MAX_VALUE);
        for (long word = 0; word < size * loose.length; word++) {
            rows.set(word, in.getAsLong());
        }
    }
}
