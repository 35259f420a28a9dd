package io.everbook.engine.table;

import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.freeze.SharedPages;
import org.agrona.BitUtil;

/**
 * The latest rows of an endless numbered series, in pages. A page is allocated when its first row is claimed, unless
 * one that has left the window can be reused. No row is ever copied, except for a snapshot. Not thread-safe.
 */
public final class RowRing implements Freeze.Table {
    private static final int PAGE_SHIFT = 10;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;
    /** These are allocated ahead of need, so that a window of ordinary size soon stops allocating. */
    private static final int EARLY_PAGES = 80;
    private static final long NO_ROW = -1;

    private final SharedPages<long[]> pages = new SharedPages<>(new long[0][], long[]::clone);
    private final int words;
    private int mask;
    /** The most pages that a window can touch. */
    private int span;
    /** The writable page that was claimed last, and one of its rows. */
    private transient long[] newest;
    private long newestRow = NO_ROW;

    /** Creates a ring that keeps at least {@code window} rows of so many words. */
    public RowRing(final int words, final int window) {
        this.words = words;
        resize(window, 0, 0);
    }

    /** Changes the window. The rows from {@code first} to before {@code end} are kept, and must fit it. */
    public void resize(final int window, final long first, final long end) {
        span = window / PAGE_ROWS + 2;
        final long[][] resized = new long[BitUtil.findNextPositivePowerOfTwo(span)][];
        for (long row = first & -PAGE_ROWS; row < end; row += PAGE_ROWS) {
            resized[(int) (row >>> PAGE_SHIFT) & resized.length - 1] = page(row);
        }
        for (int place = Math.max(mask, resized.length - 1); place >= 0; place--) {
            pages.share(place, place < resized.length ? resized[place] : null);
        }
        mask = resized.length - 1;
        newestRow = NO_ROW;
    }

    /** {@return the page of a row for reading, or null if it has no claimed row} Only the lowest 31 bits count. */
    public long[] page(final long row) {
        return (row ^ newestRow) >>> PAGE_SHIFT == 0 ? newest : pages.get(place(row));
    }

    /** {@return where a row starts in its page} */
    public int offset(final long row) {
        return ((int) row & PAGE_ROWS - 1) * words;
    }

    /** {@return the page of a row that is about to be written; a new row may hold the words of an expired one} */
    public long[] claim(final long row) {
        if ((row ^ newestRow) >>> PAGE_SHIFT != 0) {
            final long[] page = pages.edit(place(row));
            newest = page == null ? attach(row) : page;
            newestRow = row;
        }
        return newest;
    }

    /** {@return the page of a row, like {@link #claim} but without reuse, so that rows can be filled in any order} */
    public long[] edit(final long row) {
        return (row ^ newestRow) >>> PAGE_SHIFT == 0 ? newest : editOlder(row);
    }

    private long[] editOlder(final long row) {
        final long[] page = pages.edit(place(row));
        return page == null ? pages.put(place(row), new long[PAGE_ROWS * words]) : page;
    }

    private long[] attach(final long row) {
        final int expired = place(row) - span & mask;
        pages.share(place(row), pages.get(expired));
        pages.share(expired, null);
        newestRow = NO_ROW;
        final long number = row >>> PAGE_SHIFT;
        for (long ahead = number + 1; ahead <= 4 * number && ahead < Math.min(span, EARLY_PAGES); ahead++) {
            edit(ahead << PAGE_SHIFT);
        }
        return edit(row);
    }

    private int place(final long row) {
        return (int) (row >>> PAGE_SHIFT) & mask;
    }

    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        newestRow = NO_ROW;
        ((RowRing) copy).newestRow = NO_ROW;
    }
}
