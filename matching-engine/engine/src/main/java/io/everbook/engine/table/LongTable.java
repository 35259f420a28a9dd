package io.everbook.engine.table;

import io.everbook.api.internal.NotInlined;
import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.freeze.SharedPages;
import org.agrona.BitUtil;

import java.util.Arrays;

/**
 * An array of {@code long} values that grows by pages, so that no write copies more than one page. Entries that were
 * never set read as 0. The first page starts empty and doubles, which keeps small tables small. Not thread-safe.
 */
public final class LongTable implements Freeze.Table {
    private static final int PAGE_SHIFT = 13;
    private static final int PAGE_LENGTH = 1 << PAGE_SHIFT;
    private static final long[] EMPTY = {};
    private static final long[][] NO_PAGES = {};

    /** Null while the table is empty. */
    private SharedPages<long[]> pages;
    private transient long[][] readable = NO_PAGES;
    private transient long[] first = EMPTY;
    /** The first page unless it may be shared. */
    private transient long[] writable = EMPTY;

    /** {@return an entry, or 0 if it was never set} The index must not be negative. */
    public long get(final long index) {
        return index < first.length ? first[(int) index] : getPaged(index);
    }

    /** Sets an entry. Allocates only if its page does not exist yet, or is shared with a snapshot. */
    public void set(final long index, final long value) {
        if (index < writable.length) {
            writable[(int) index] = value;
        } else {
            edit(index)[(int) index & PAGE_LENGTH - 1] = value;
        }
    }

    /** Adds to an entry, without a check for overflow. */
    public void add(final int index, final long change) {
        final long[] page = writable;
        if (index < page.length) {
            page[index] += change;
        } else {
            edit(index)[index & PAGE_LENGTH - 1] += change;
        }
    }

    /** Does the same as the method for any index, with one range check less. */
    public long get(final int index) {
        final long[] page = first;
        return index < page.length ? page[index] : getPaged(index);
    }

    /** Does the same as the method for any index. */
    public void set(final int index, final long value) {
        final long[] page = writable;
        if (index < page.length) {
            page[index] = value;
        } else {
            edit(index)[index & PAGE_LENGTH - 1] = value;
        }
    }

    /** Sets an entry, and returns its previous value. */
    public long replace(final int index, final long value) {
        final long[] page = index < writable.length ? writable : edit(index);
        final long previous = page[index & PAGE_LENGTH - 1];
        page[index & PAGE_LENGTH - 1] = value;
        return previous;
    }

    private long getPaged(final long index) {
        final long number = index >>> PAGE_SHIFT;
        final long[] page = number == 0 || number >= readable.length ? null : readable[(int) number];
        return page == null ? 0 : page[(int) index & PAGE_LENGTH - 1];
    }

    private long[] edit(final long index) {
        final long number = index >>> PAGE_SHIFT;
        long[] page = number == 0 || number >= readable.length ? null : pages.edit((int) number);
        if (page == null) {
            page = prepare(index);
            readable = pages.all();
        }
        return page;
    }

    /** Adds a page, or makes the first one writable up to an index. */
    @NotInlined
    private long[] prepare(final long index) {
        if (pages == null) {
            pages = new SharedPages<>(NO_PAGES, long[]::clone);
        }
        final int number = Math.toIntExact(index >>> PAGE_SHIFT);
        if (number == 0) {
            first = index < first.length ? pages.edit(0)
                : pages.put(0, Arrays.copyOf(first, BitUtil.findNextPositivePowerOfTwo((int) index + 1)));
            writable = first;
            return first;
        }
        return pages.put(number, new long[PAGE_LENGTH]);
    }

    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        ((LongTable) copy).first = first;
        ((LongTable) copy).readable = readable.length == 0 ? NO_PAGES : readable.clone();
        writable = EMPTY;
    }
}
