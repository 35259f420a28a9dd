package io.everbook.engine.session;

import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A ring of a session's most recently released client order ids, each with its order's result (ID-3). Rows are numbered
 * from 1. Hash chains run from newest to oldest and end at the first overwritten row, so nothing is ever unlinked. It
 * grows to its size as ids arrive, because most sessions of a retail venue close few orders.
 */
public final class ClientIdWindow {
    /** The largest size. */
    public static final int MOST = 1 << 14;
    /** No such row. */
    public static final long NONE = 0;

    /** Word: the order's id. */
    public static final int ORDER_ID = 2;
    /** Word: its instrument's id. */
    public static final int INSTRUMENT = 3;
    /** Word: how much of it had traded. */
    public static final int EXECUTED = 4;
    /** Word: why it ended, as a raw schema value. */
    public static final int END_REASON = 5;

    private static final int HIGH = 0;
    private static final int LOW = 1;
    private static final int OLDER = 6;
    private static final int WORDS = 7;
    private static final int GROWTH = 4;

    private final transient Hasher hasher = new Hasher();
    private final int size;
    private long[] rows = new long[WORDS];
    private transient long[] chains = new long[1];
    private long last;

    ClientIdWindow(final int size) {
        this.size = size;
    }

    /** {@return how many ids the window holds at most} */
    public int size() {
        return size;
    }

    /**
     * Adds an id in place of the oldest.
     *
     * @param high the first eight bytes.
     * @param low  the last eight bytes.
     * @return its row, whose words are to be set.
     */
    public long add(final long high, final long low) {
        if (last == chains.length && last < size) {
            grow();
        }
        set(++last, HIGH, high);
        set(last, LOW, low);
        link(last);
        return last;
    }

    /** The ring has not wrapped yet, so the rows keep their offsets. */
    private void grow() {
        chains = new long[Math.min(size, GROWTH * chains.length)];
        rows = Arrays.copyOf(rows, chains.length * WORDS);
        for (long row = 1; row <= last; row++) {
            link(row);
        }
    }

    private void link(final long row) {
        final int chain = chain(get(row, HIGH), get(row, LOW));
        set(row, OLDER, chains[chain]);
        chains[chain] = row;
    }

    /**
     * {@return the row of an id, or {@link #NONE}}
     *
     * @param high the first eight bytes.
     * @param low  the last eight bytes.
     */
    public long find(final long high, final long low) {
        for (long row = chains[chain(high, low)]; row >= first(); row = get(row, OLDER)) {
            if (get(row, HIGH) == high && get(row, LOW) == low) {
                return row;
            }
        }
        return NONE;
    }

    /** {@return the newest row of the same order, which has several where it was renamed} */
    public long newestOfOrder(final long row) {
        long newest = last;
        while (get(newest, ORDER_ID) != get(row, ORDER_ID)) {
            newest--;
        }
        return newest;
    }

    /**
     * {@return a word of a row}
     *
     * @param word one of the constants of this class.
     */
    public long get(final long row, final int word) {
        return rows[offset(row) + word];
    }

    /**
     * Writes a word of a row.
     *
     * @param word one of the constants of this class.
     */
    public void set(final long row, final int word, final long value) {
        rows[offset(row) + word] = value;
    }

    private int offset(final long row) {
        return (int) ((row - 1) % size) * WORDS;
    }

    private long first() {
        return Math.max(1, last - size() + 1);
    }

    private int chain(final long high, final long low) {
        return Math.floorMod(hasher.begin(high).add(low).value(), chains.length);
    }

    /** Copies the ids from the window that this one replaces. */
    void addAll(final ClientIdWindow other) {
        for (long row = other.first(); row <= other.last; row++) {
            add(other.get(row, HIGH), other.get(row, LOW));
            for (int word = ORDER_ID; word < OLDER; word++) {
                set(last, word, other.get(row, word));
            }
        }
    }

    /** Writes its size and its rows, the oldest first, for hash and snapshot. */
    public void write(final LongConsumer out) {
        out.accept(size());
        out.accept(last - first() + 1);
        for (long row = first(); row <= last; row++) {
            for (int word = HIGH; word < OLDER; word++) {
                out.accept(get(row, word));
            }
        }
    }

    /** Reads the rows that follow the size. */
    public void readRows(final LongSupplier in) {
        for (int left = Words.within("the ids of a window", in, 0, size()); left > 0; left--) {
            add(in.getAsLong(), in.getAsLong());
            for (int word = ORDER_ID; word < OLDER; word++) {
                set(last, word, in.getAsLong());
            }
        }
    }
}
