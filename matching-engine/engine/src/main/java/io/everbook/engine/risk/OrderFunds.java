package io.everbook.engine.risk;

import io.everbook.engine.book.OrderSlab;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Defines an order's reserve and fee data, which are the second half of its row. They are 0 without a ledger. */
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
    /** Word: the row of the reserved asset's balance plus one, or 0 if it is not known. It is not part of the state. */
    public static final int BALANCE_ROW = 7;
    private static final int ROW = 8;

    private final OrderSlab slab;

    OrderFunds(final OrderSlab slab) {
        this.slab = slab;
    }

    /**
     * Begins an order's row.
     *
     * @param order the order's slot.
     * @param rates its fee rates.
     */
    public void enter(final int order, final long rates) {
        for (int word = 0; word < ROW; word++) {
            set(order, word, 0);
        }
        set(order, RATES, rates);
    }

    /**
     * Reads a word.
     *
     * @param order the order's slot.
     * @param word  one of the constants of this class.
     * @return its value; 0 of an order that was entered before there were fees.
     */
    public long get(final int order, final int word) {
        return slab.funds(order, word);
    }

    /**
     * Writes a word of an order that has a row.
     *
     * @param order the order's slot.
     * @param word one of the constants of this class.
     */
    public void set(final int order, final int word, final long value) {
        slab.funds(order, word, value);
    }

    /**
     * Writes an order's row, for hash and snapshot.
     *
     * @param order the order's slot.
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
     */
    public void read(final int order, final LongSupplier in) {
        enter(order, 0);
        for (int word = 0; word < WORDS; word++) {
            set(order, word, in.getAsLong());
        }
    }
}
