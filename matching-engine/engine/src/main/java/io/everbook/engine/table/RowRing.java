package io.everbook.engine.table;

import org.agrona.BitUtil;

/**
 * The latest rows of an endless numbered series, in pages. A page is allocated when its first row is claimed, unless
 * one that has left the window can be reused. No row is ever copied. Not thread-safe.
 */
public final class RowRing {
    private static final int PAGE_SHIFT = 10;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;
    /** These are allocated ahead of need, so that a window of ordinary size soon stops allocating. */
    private static final int EARLY_PAGES = 80;

    private final int words;
    private long[][] pages = new long[1][];
    /** The most pages that a window can touch. */
    private int span;

    /**
     * Creates a ring that keeps at least {@code window} rows of so many words.
     *
     * @param words  the length of a row.
     * @param window how many of the latest rows stay readable.
     */
    public RowRing(final int words, final int window) {
        this.words = words;
        resize(window, 0, 0);
    }

    /**
     * Changes the window. The rows from {@code first} to before {@code end} are kept, and must fit it.
     *
     * @param window how many of the latest rows stay readable.
     * @param first  the number of the oldest row.
     * @param end    the number of the next new row.
     */
    public void resize(final int window, final long first, final long end) {
        span = window / PAGE_ROWS + 2;
        final long[][] resized = new long[BitUtil.findNextPositivePowerOfTwo(span)][];
        for (long row = first & -PAGE_ROWS; row < end; row += PAGE_ROWS) {
            resized[(int) (row >>> PAGE_SHIFT) & resized.length - 1] = page(row);
        }
        pages = resized;
    }

    /** {@return the page of a row, or null if none of its rows was claimed; only the lowest 31 bits count} */
    public long[] page(final long row) {
        return pages[place(row)];
    }

    /** {@return where a row starts in its page} */
    public int offset(final long row) {
        return ((int) row & PAGE_ROWS - 1) * words;
    }

    /** {@return the page of a row that is about to be written; a new row may hold the words of an expired one} */
    public long[] claim(final long row) {
        final long[] page = page(row);
        return page == null ? attach(row) : page;
    }

    /** {@return the page of a row, like {@link #claim} but without reuse, so that rows can be filled in any order} */
    public long[] restore(final long row) {
        if (page(row) == null) {
            pages[place(row)] = new long[PAGE_ROWS * words];
        }
        return page(row);
    }

    private long[] attach(final long row) {
        final int expired = place(row) - span & pages.length - 1;
        pages[place(row)] = pages[expired];
        pages[expired] = null;
        final long number = row >>> PAGE_SHIFT;
        for (long ahead = number + 1; ahead <= 4 * number && ahead < Math.min(span, EARLY_PAGES); ahead++) {
            restore(ahead << PAGE_SHIFT);
        }
        return restore(row);
    }

    private int place(final long row) {
        return (int) (row >>> PAGE_SHIFT) & pages.length - 1;
    }
}
