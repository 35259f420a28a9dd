package io.everbook.engine.risk;

import io.everbook.engine.state.LongTable;

/**
 * What accounts have open in instruments, by side, for a risk policy that asks. Made from the orders, so that hash and
 * snapshot know nothing of it. Allocates only when it grows.
 */
public final class OpenQuantities {
    private static final int SIDES = 2;

    private final AccountRows sums = new AccountRows(SIDES);
    private final LongTable counted = new LongTable();

    /**
     * Creates it empty.
     */
    public OpenQuantities() {
    }

    /**
     * Counts an order, in place of what it had open before.
     *
     * @param order      its slot.
     * @param account    its account's id.
     * @param instrument its instrument's id.
     * @param side       as the schema numbers it.
     * @param open       of it.
     */
    public void count(final int order, final int account, final int instrument, final int side, final long open) {
        if (open != counted.get(order)) {
            final int row = sums.findOrAdd(AccountRows.key(account, instrument));
            sums.set(row, side & 1, sums.get(row, side & 1) + open - counted.get(order));
            counted.set(order, open);
        }
    }

    /**
     * What is counted of an order.
     *
     * @param order its slot.
     * @return 0 or above.
     */
    public long of(final int order) {
        return counted.get(order);
    }

    /**
     * What an account has open.
     *
     * @param account    its id.
     * @param instrument its id.
     * @param side       as the schema numbers it.
     * @return the sum.
     */
    public long sum(final int account, final int instrument, final int side) {
        return sums.get(sums.find(AccountRows.key(account, instrument)), side & 1);
    }

    /**
     * Frees the rows of an account that has no orders.
     *
     * @param account its id.
     */
    public void removeAccount(final int account) {
        sums.removeAccount(account);
    }
}
