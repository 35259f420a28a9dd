package io.everbook.engine.table;

import io.everbook.api.internal.NotInlined;
import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.freeze.SharedPages;
import org.agrona.BitUtil;

import java.util.Arrays;

/**
 * An array of {@code int} values that grows by pages, so that no write copies more than one page. Entries that were
 * never set read as 0. The first page starts empty and doubles, which keeps small tables small. Not thread-safe.
 */
public final class IntTable implements Freeze.Table {
    private static final int PAGE_SHIFT = 14;
    private static final int PAGE_LENGTH = 1 << PAGE_SHIFT;
    private static final int[] EMPTY = {};
    private static final int[][] NO_PAGES = {};

    /** Null while the table is empty. */
    private SharedPages<int[]> pages;
    private transient int[][] readable = NO_PAGES;
    private transient int[] first = EMPTY;
    /** The first page unless it may be shared. */
    private transient int[] writable = EMPTY;

    /** {@return an entry, or 0 if it was never set} The index must not be negative. */
    public int get(final long index) {
        return index < first.length ? first[(int) index] : getPaged(index);
    }

    /** Sets an entry. Allocates only if its page does not exist yet, or is shared with a snapshot. */
    public void set(final long index, final int value) {
        if (index < writable.length) {
            writable[(int) index] = value;
        } else {
            edit(index)[(int) index & PAGE_LENGTH - 1] = value;
        }
    }

    /** Adds to an entry, without a check for overflow. */
    public void add(final int index, final int change) {
        final int[] page = writable;
        if (index < page.length) {
            page[index] += change;
        } else {
            edit(index)[index & PAGE_LENGTH - 1] += change;
        }
    }

    /** Does the same as the method for any index, with one range check less. */
    public int get(final int index) {
        final int[] page = first;
        return index < page.length ? page[index] : getPaged(index);
    }

    /** Does the same as the method for any index. */
    public void set(final int index, final int value) {
        final int[] page = writable;
        if (index < page.length) {
            page[index] = value;
        } else {
            edit(index)[index & PAGE_LENGTH - 1] = value;
        }
    }

    private int getPaged(final long index) {
        final long number = index >>> PAGE_SHIFT;
        final int[] page = number == 0 || number >= readable.length ? null : readable[(int) number];
        return page == null ? 0 : page[(int) index & PAGE_LENGTH - 1];
    }

    private int[] edit(final long index) {
        final long number = index >>> PAGE_SHIFT;
        int[] page = number == 0 || number >= readable.length ? null : pages.edit((int) number);
        if (page == null) {
            page = prepare(index);
            readable = pages.all();
        }
        return page;
    }

    /** Adds a page, or makes the first one writable up to an index. */
    @NotInlined
    private int[] prepare(final long index) {
        if (pages == null) {
            pages = new SharedPages<>(NO_PAGES, int[]::clone);
        }
        final int number = Math.toIntExact(index >>> PAGE_SHIFT);
        if (number == 0) {
            first = index < first.length ? pages.edit(0)
                : pages.put(0, Arrays.copyOf(first, BitUtil.findNextPositivePowerOfTwo((int) index + 1)));
            writable = first;
            return first;
        }
        return pages.put(number, new int[PAGE_LENGTH]);
    }

    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        ((IntTable) copy).first = first;
        ((IntTable) copy).readable = readable.length == 0 ? NO_PAGES : readable.clone();
        writable = EMPTY;
    }
}
