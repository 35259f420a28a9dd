package io.everbook.engine.book;

import io.everbook.engine.state.IntTable;

/**
 * Finds and counts orders by session, account, instrument and side, in 42 bytes per order. It is derived from the
 * orders and is not part of the state.
 *
 * <p>Most orders end before anyone asks, so indexing is deferred. A bounded number of orders wait in a backlog, which
 * every query empties first. No answer depends on when an order was indexed.
 */
final class OwnerIndex {
    /** Bounds the work that a query may have to catch up on. */
    static final int MAX_BACKLOG = 8_192;

    private static final int RINGS = OrderRanks.FIELDS;
    private static final int TREES = RINGS + 2 * SlotRings.FIELDS;

    private final OrderSlab slab;
    private final SlotRows rows = new SlotRows(TREES + 2 * SlotTrees.FIELDS);
    private final OrderRanks ranks = new OrderRanks(rows);
    private final OrderSelection selection = new OrderSelection(ranks);
    private final IndexBacklog backlog;
    private final SessionGroups bySide;
    private final SessionGroups byInstrument;
    private final AccountGroups byAccount;
    private final AccountGroups byAccountAndInstrument;

    OwnerIndex(final OrderSlab slab, final SessionOrders bySession) {
        this.slab = slab;
        backlog = new IndexBacklog(bySession);
        bySide = new SessionGroups(slab, new SlotRings(rows, RINGS), false);
        byInstrument = new SessionGroups(slab, new SlotRings(rows, RINGS + SlotRings.FIELDS), true);
        final IntTable roots = new IntTable();
        byAccount = new AccountGroups(slab, ranks, rows, TREES, roots, false);
        byAccountAndInstrument = new AccountGroups(slab, ranks, rows, TREES + SlotTrees.FIELDS, roots, true);
    }

    void reserve(final int order) {
        rows.reserve(order);
    }

    /** Notes that an order was appended to its session's. */
    void entered(final int session, final int order) {
        if (slab.account(order) != 0) {
            byAccount.reserve(slab.account(order));
        }
        backlog.entered(session);
        if (backlog.steps() > MAX_BACKLOG) {
            catchUp(MAX_BACKLOG);
        }
    }

    /** Must be called while the order is still among its session's. */
    void ended(final int session, final int order) {
        if (ranks.has(order)) {
            remove(order);
            ranks.clear(order);
            backlog.endedIndexed(session, order);
        } else {
            backlog.endedUnindexed();
        }
    }

    void withdraw(final int order) {
        final boolean indexed = ranks.has(order);
        if (indexed) {
            remove(order);
        }
        slab.set(order, OrderSlab.WITHDRAWN);
        if (indexed) {
            add(order);
        }
    }

    int firstOfAccount(final int account) {
        catchUp(0);
        return byAccount.nextOnAnySide(account, 0, OrderRanks.UNRANKED);
    }

    int nextOfAccount(final int order) {
        catchUp(0);
        return byAccount.nextOnAnySide(slab.account(order), slab.session(order), ranks.of(order));
    }

    int countOpen(final int session, final int account, final int instrument) {
        catchUp(0);
        return account != 0
            ? byAccountAndInstrument.countInInstrument(account, instrument)
            : byInstrument.countWithoutAccount(session, instrument, OrderGroups.BUY)
                + byInstrument.countWithoutAccount(session, instrument, OrderGroups.SELL);
    }

    OrderSelection select(final int session, final int account, final int instrument, final int side) {
        catchUp(0);
        selection.begin(groups(account, instrument), session, account, instrument, side);
        return selection;
    }

    private OrderGroups groups(final int account, final int instrument) {
        if (account == OrderSelection.ANY) {
            return instrument == OrderSelection.ANY ? bySide : byInstrument;
        }
        return instrument == OrderSelection.ANY ? byAccount : byAccountAndInstrument;
    }

    private void catchUp(final int stepsLeft) {
        while (backlog.steps() > stepsLeft) {
            final int order = backlog.step();
            if (order != OrderSlab.NONE) {
                ranks.assign(order);
                add(order);
            }
        }
    }

    private void add(final int order) {
        final boolean hasAccount = slab.account(order) != 0;
        if (hasAccount) {
            byAccount.addOrder(order);
        }
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            bySide.addOrder(order);
            byInstrument.addOrder(order);
            if (hasAccount) {
                byAccountAndInstrument.addOrder(order);
            }
        }
    }

    private void remove(final int order) {
        selection.skip(order);
        final boolean hasAccount = slab.account(order) != 0;
        if (hasAccount) {
            byAccount.removeOrder(order);
        }
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            bySide.removeOrder(order);
            byInstrument.removeOrder(order);
            if (hasAccount) {
                byAccountAndInstrument.removeOrder(order);
            }
        }
    }
}
