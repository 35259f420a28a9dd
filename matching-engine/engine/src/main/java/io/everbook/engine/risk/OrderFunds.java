package io.everbook.engine.risk;

import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Defines an order's reserve and fee data, which are the second half of its row. They are 0 without a ledger. */
public final class OrderFunds {
    /** Word: the price at which the open quantity is reserved. */
    public static final int PRICE = 0;
    /** Word: how much is reserved. */
    public static final int RESERVED = 1;
    /** Word: the reserved asset, and above it the row of its balance plus one, which is not part of the state. */
    private static final int ASSET = 2;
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
        begin(slab.editRow(order), rates, 0, 0, 0);
    }

    /** Begins the funds of an order whose reserve is known. */
    public static void begin(
        final long row, final long rates, final long price, final long reserved, final long assetWord) {
        OrderRow.funds(row, PRICE, price);
        OrderRow.funds(row, RESERVED, reserved);
        OrderRow.funds(row, ASSET, assetWord);
        OrderRow.funds(row, RATES, rates);
        OrderRow.funds(row, MAKER_NOTIONAL, 0);
        OrderRow.funds(row, TAKER_NOTIONAL, 0);
        OrderRow.funds(row, CREDIT, 0);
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
            out.accept(word == ASSET ? asset(slab.row(order)) : get(order, word));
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
        asset(order, asset(slab.row(order)), BalanceTable.NO_ROW);
    }

    /** {@return the reserved asset of an order's row} */
    public static int asset(final long row) {
        return (int) OrderRow.funds(row, ASSET);
    }

    /** {@return the row of the reserved asset's balance, or {@link BalanceTable#NO_ROW} if it is not known} */
    public static int balanceRow(final long row) {
        return (int) (OrderRow.funds(row, ASSET) >>> Integer.SIZE) - 1;
    }

    /** {@return the word that names a reserved asset and the row of its balance} */
    public static long assetWord(final int asset, final int balanceRow) {
        return balanceRow + 1L << Integer.SIZE | Integer.toUnsignedLong(asset);
    }

    /** Sets the reserved asset and the row of its balance. */
    public void asset(final int order, final int asset, final int balanceRow) {
        set(order, ASSET, assetWord(asset, balanceRow));
    }
}
