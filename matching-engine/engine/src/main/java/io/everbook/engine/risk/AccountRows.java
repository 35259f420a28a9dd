package io.everbook.engine.risk;

import io.everbook.engine.table.Groups;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.LongIndex;
import io.everbook.engine.table.LongTable;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Rows of words, each identified by an account id and an asset or instrument id. Rows are listed in the order of their
 * creation, which is part of the state; row numbers are not, and are reused. Allocates only when it grows.
 */
final class AccountRows {
    /** No row. */
    static final int NONE = Groups.NONE;

    private static final long IN_USE = 0;
    private static final long FREE = 1;
    private static final int HINT_BITS = 14;
    private static final int HINTS = 1 << HINT_BITS;
    private static final int MULTIPLIER = 0x9E37_79B9;

    private final LongIndex index = new LongIndex();
    private final Groups byUse = new Groups();
    private final transient Groups byAccount = new Groups();
    /** Per row, its key and then its words. */
    private final LongTable words = new LongTable();
    /** Recently found rows plus one. A command looks up the same few rows many times. */
    private final transient int[] hints = new int[HINTS];
    private final int stride;

    AccountRows(final int wordsPerRow) {
        stride = wordsPerRow + 1;
    }

    static long key(final int account, final int item) {
        return (long) account << Integer.SIZE | item;
    }

    int count() {
        return index.size();
    }

    int find(final long key) {
        final int hinted = hints[hintIndex(key)] - 1;
        return hinted != NONE && keyOf(hinted) == key ? hinted : search(key);
    }

    private int search(final long key) {
        final int row = index.find(key);
        hints[hintIndex(key)] = row + 1;
        return row;
    }

    /** Consecutive accounts have adjacent hints for an asset, and so do not displace each other's. */
    private static int hintIndex(final long key) {
        return (int) (key >>> Integer.SIZE) + ((int) key * MULTIPLIER >>> Integer.SIZE - HINT_BITS) & HINTS - 1;
    }

    int findOrAdd(final long key) {
        final int row = find(key);
        return row == NONE ? add(key) : row;
    }

    /** Adds a row of zeros for a key that has none. */
    int add(final long key) {
        int row = byUse.first(FREE);
        if (row == NONE) {
            row = count();
        } else {
            byUse.remove(FREE, row);
        }
        words.set(row * stride, key);
        for (int word = 0; word < stride - 1; word++) {
            set(row, word, 0);
        }
        index.put(key, row);
        byUse.add(IN_USE, row);
        byAccount.add(key >> Integer.SIZE, row);
        return row;
    }

    void remove(final int row) {
        hints[hintIndex(keyOf(row))] = 0;
        index.remove(keyOf(row));
        byAccount.remove(keyOf(row) >> Integer.SIZE, row);
        byUse.remove(IN_USE, row);
        byUse.add(FREE, row);
    }

    void removeAccount(final int account) {
        for (int row = firstOfAccount(account); row != NONE; row = firstOfAccount(account)) {
            remove(row);
        }
    }

    long keyOf(final int row) {
        return words.get(row * stride);
    }

    /** The words of {@link #NONE} read as 0. */
    long get(final int row, final int word) {
        return row == NONE ? 0 : words.get(row * stride + 1 + word);
    }

    void set(final int row, final int word, final long value) {
        words.set(row * stride + 1 + word, value);
    }

    void addTo(final int row, final int word, final long change) {
        words.add(row * stride + 1 + word, change);
    }

    int first() {
        return byUse.first(IN_USE);
    }

    int next(final int row) {
        return byUse.next(row);
    }

    int firstOfAccount(final int account) {
        return byAccount.first(account);
    }

    int nextOfAccount(final int row) {
        return byAccount.next(row);
    }

    void write(final LongConsumer out) {
        out.accept(count());
        for (int row = first(); row != NONE; row = next(row)) {
            for (int word = 0; word < stride; word++) {
                out.accept(words.get(row * stride + word));
            }
        }
    }

    void read(final LongSupplier in, final String duplicateMessage) {
        for (long left = in.getAsLong(); left > 0; left--) {
            final long key = in.getAsLong();
            Invariant.that(find(key) == NONE, duplicateMessage, key);
            final int row = add(key);
            for (int word = 0; word < stride - 1; word++) {
                set(row, word, in.getAsLong());
            }
        }
    }
}
