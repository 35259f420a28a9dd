package io.everbook.engine.risk;

import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.WideSums;

/**
 * The open order quantity per account, instrument and side, for risk policies that query it. It is derived from the
 * orders and is not part of the hash or the snapshot. It allocates only when it grows.
 */
public final class OpenQuantities {
    private static final int SIDES = 2;

    private final AccountRows rows = new AccountRows(0);
    private final WideSums sums = new WideSums();
    private final LongTable counted = new LongTable();
    private boolean capped;

    /** Creates an empty instance. */
    public OpenQuantities() {
    }

    /**
     * Sets the open quantity that is counted for an order.
     *
     * @param order the order's slot.
     * @param account its account's id.
     * @param instrument its instrument's id.
     * @param side as a raw schema value.
     */
    public void count(final int order, final int account, final int instrument, final int side, final long open) {
        if (open != counted.get(order)) {
            final int row = rows.findOrAdd(AccountRows.key(account, instrument));
            sums.add(index(row, side), open - counted.get(order));
            counted.set(order, open);
        }
    }

    /**
     * Returns the open quantity that is counted for an order.
     *
     * @param order the order's slot.
     * @return 0 or above.
     */
    public long of(final int order) {
        return counted.get(order);
    }

    /**
     * What an account has open.
     *
     * @param account its id.
     * @param instrument its id.
     * @param side as a raw schema value.
     */
    public long sum(final int account, final int instrument, final int side) {
        return sumLess(account, instrument, side, 0);
    }

    /**
     * {@return what an account has open, less a part of it}
     *
     * @param account the account's id.
     * @param instrument the instrument's id.
     * @param side as a raw schema value.
     * @param part a quantity that is counted in the sum.
     */
    public long sumLess(final int account, final int instrument, final int side, final long part) {
        final int row = rows.find(AccountRows.key(account, instrument));
        if (row == AccountRows.NONE) {
            return -part;
        }
        return capped ? sums.capped(index(row, side), -part) : sums.wrapped(index(row, side)) - part;
    }

    private static long index(final int row, final int side) {
        return (long) row * SIDES + (side & 1);
    }

    /** Sets whether the policy sees the largest value in place of one that wraps, as from logic version 7 on. */
    public void cap(final boolean caps) {
        capped = caps;
    }

    /** {@return whether the values that the policy sees are capped} */
    public boolean isCapped() {
        return capped;
    }

    /**
     * Frees the rows of an account that has no orders.
     *
     * @param account its id.
     */
    public void removeAccount(final int account) {
        rows.removeAccount(account);
    }
}
