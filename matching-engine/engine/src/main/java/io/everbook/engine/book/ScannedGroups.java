package io.everbook.engine.book;

/** The groups of an account that has few orders. They take no memory, because each query filters those orders. */
final class ScannedGroups implements OrderGroups {
    private static final int NONE = OrderSlab.NONE;

    private final OrderSlab slab;
    private final AccountOrders accounts;
    private final boolean byInstrument;

    ScannedGroups(final OrderSlab slab, final AccountOrders accounts, final boolean byInstrument) {
        this.slab = slab;
        this.accounts = accounts;
        this.byInstrument = byInstrument;
    }

    @Override
    public int first(final int session, final int account, final int instrument, final int side) {
        final int list = accounts.list(session, account);
        return firstFrom(list, accounts.oldest(list), instrument, side);
    }

    @Override
    public int after(final int order) {
        final int list = accounts.listOf(order);
        return firstFrom(list, accounts.nextInList(list, order), slab.instrument(order), slab.side(order));
    }

    @Override
    public int count(final int session, final int account, final int instrument, final int side) {
        int count = 0;
        for (int order = first(session, account, instrument, side); order != NONE; order = after(order)) {
            count++;
        }
        return count;
    }

    /** Counts over all sessions and sides. */
    int count(final int account, final int instrument) {
        int count = 0;
        for (int order = accounts.firstOfAccount(account); order != NONE; order = accounts.nextOfAccount(order)) {
            count += isOpenIn(order, instrument) ? 1 : 0;
        }
        return count;
    }

    private int firstFrom(final int list, final int start, final int instrument, final int side) {
        int order = start;
        while (order != NONE && !(isOpenIn(order, instrument) && slab.side(order) == side)) {
            order = accounts.nextInList(list, order);
        }
        return order;
    }

    private boolean isOpenIn(final int order, final int instrument) {
        return !slab.isAnyOf(order, OrderSlab.WITHDRAWN) && (!byInstrument || slab.instrument(order) == instrument);
    }
}
