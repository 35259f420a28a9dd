package io.everbook.engine.table;

import org.agrona.BitUtil;

import java.util.Arrays;

/**
 * An array of {@code long} values that grows by pages, so that no write copies more than one page. Entries that were
 * never set read as 0. The first page starts empty and doubles, which keeps small tables small. Not thread-safe.
 */
public final class LongTable {
    private static final int PAGE_SHIFT = 13;
    private static final int PAGE_LENGTH = 1 << PAGE_SHIFT;
    private static final long[] EMPTY = {};
    private static final long[][] NO_PAGES = {};

    private long[] first = EMPTY;
    /** The other pages by number; null until they are written. */
    private long[][] pages = NO_PAGES;

    /** Creates an empty table. */
    public LongTable() {
    }

    /**
     * {@return an entry, or 0 if it was never set}
     *
     * @param index 0 or above.
     */
    public long get(final long index) {
        return index < first.length ? first[(int) index] : getPaged(index);
    }

    /**
     * Sets an entry. Allocates only if its page does not exist yet.
     *
     * @param index 0 or above.
     */
    public void set(final long index, final long value) {
        if (index < first.length) {
            first[(int) index] = value;
        } else {
            setPaged(index, value);
        }
    }

    /**
     * Adds to an entry, without a check for overflow.
     *
     * @param index  0 or above.
     * @param change the amount to add.
     */
    public void add(final long index, final long change) {
        set(index, get(index) + change);
    }

    private long getPaged(final long index) {
        final long[] page = page(index);
        return page == null ? 0 : page[(int) index & PAGE_LENGTH - 1];
    }

    private void setPaged(final long index, final long value) {
        final long[] page = page(index);
        (page == null ? allocate(index) : page)[(int) index & PAGE_LENGTH - 1] = value;
    }

    private long[] page(final long index) {
        final long number = index >>> PAGE_SHIFT;
        return number < pages.length ? pages[(int) number] : null;
    }

    private long[] allocate(final long index) {
        final int number = Math.toIntExact(index >>> PAGE_SHIFT);
        if (number == 0) {
            first = Arrays.copyOf(first, BitUtil.findNextPositivePowerOfTwo((int) index + 1));
            return first;
        }
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * number);
        }
        pages[number] = new long[PAGE_LENGTH];
        return pages[number];
    }
}
