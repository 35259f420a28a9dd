package io.everbook.engine.risk;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Stores each order's reserve and fee data, in one row per slot. It is empty unless there are fees or a risk policy. It
 * allocates only when it grows.
 */
public final class OrderFunds {
    /** Word: the price at which the open quantity is reserved. */
    public static final int PRICE = 0;
    /** Word: how much is reserved. */
    public static final int RESERVED = 1;
    /** Word: the reserved asset. */
    public static final int ASSET = 2;
    /** Word: fee rates, as {@link FeeRates} has them, fixed at entry. */
    public static final int RATES = 3;
    /** Word: notional of its trades as maker. */
    public static final int MAKER_NOTIONAL = 4;
    /** Word: notional of its trades as taker, and in auctions. */
    public static final int TAKER_NOTIONAL = 5;
    /** Word: the fraction of a unit that rounding owes it, times the scale's divisor (SCL-1). */
    public static final int CREDIT = 6;
    /**
     * The number of words that every order has in the hash and the snapshot. A credit is included only if it is not 0.
     */
    static final int WORDS = 6;
    private static final int ROW = 7;
    private static final int PAGE_SHIFT = 10;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;

    /** Pages of whole rows, so that all words of a row share one page lookup. A page is null until it is written. */
    private long[][] pages = {};

    OrderFunds() {
    }

    /**
     * Begins an order's row.
     *
     * @param order the order's slot.
     * @param rates its fee rates.
     */
    public void enter(final int order, final long rates) {
        final long[] page = claim(order);
        for (int word = 0; word < ROW; word++) {
            page[offset(order) + word] = 0;
        }
        page[offset(order) + RATES] = rates;
    }

    /**
     * Reads a word.
     *
     * @param order the order's slot.
     * @param word  one of the constants of this class.
     * @return its value; 0 of an order that was entered before there were fees.
     */
    public long get(final int order, final int word) {
        final long[] page = page(order);
        return page == null ? 0 : page[offset(order) + word];
    }

    /**
     * Writes a word of an order that has a row.
     *
     * @param order the order's slot.
     * @param word  one of the constants of this class.
     * @param value the value to write.
     */
    public void set(final int order, final int word, final long value) {
        claim(order)[offset(order) + word] = value;
    }

    private long[] page(final int order) {
        return order >>> PAGE_SHIFT < pages.length ? pages[order >>> PAGE_SHIFT] : null;
    }

    private long[] claim(final int order) {
        final long[] page = page(order);
        return page == null ? allocate(order >>> PAGE_SHIFT) : page;
    }

    private long[] allocate(final int number) {
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * number + 1);
        }
        pages[number] = new long[PAGE_ROWS * ROW];
        return pages[number];
    }

    private static int offset(final int order) {
        return (order & PAGE_ROWS - 1) * ROW;
    }

    /**
     * Writes an order's row, for hash and snapshot.
     *
     * @param order the order's slot.
     * @param out receives the words.
     */
    public void write(final int order, final LongConsumer out) {
        for (int word = 0; word < WORDS; word++) {
            out.accept(get(order, word));
        }
    }

    /**
     * Reads what was written.
     *
     * @param order the order's slot.
     * @param in supplies the words.
     */
    public void read(final int order, final LongSupplier in) {
        enter(order, 0);
        for (int word = 0; word < WORDS; word++) {
            set(order, word, in.getAsLong());
        }
    }
}
