package io.everbook.engine.book;

import java.util.function.IntBinaryOperator;

/**
 * Finds and counts orders by session, account, instrument and side, in 36 bytes per order plus its groups. It is
 * derived from the orders and is not part of the state.
 *
 * <p>Most orders close before any query needs them, so indexing is deferred. A bounded number of orders wait in a
 * backlog, which every query empties first. No result depends on when an order was indexed.
 */
final class OwnerIndex {
    /** Bounds the work that a query may have to catch up on. */
    static final int MAX_BACKLOG = 8_192;

    /** An order with an account costs several times as much to index. */
    private static final int MAX_BACKLOG_WITH_ACCOUNTS = 1_024;
    private static final int RINGS = OrderRanks.FIELDS;
    private static final int ACCOUNT_RINGS = RINGS + 2 * SlotRings.FIELDS;

    private final OrderSlab slab;
    private final SlotRows rows = new SlotRows(ACCOUNT_RINGS + AccountIndex.FIELDS);
    private final OrderRanks ranks = new OrderRanks(rows);
    private final OrderSelection selection = new OrderSelection(ranks);
    private final IndexBacklog backlog;
    private final LinkedGroups bySide;
    private final LinkedGroups byInstrument;
    private final AccountIndex byAccount;

    OwnerIndex(final OrderSlab slab, final SessionOrders bySession) {
        this.slab = slab;
        backlog = new IndexBacklog(bySession);
        final IntBinaryOperator sessions = (session, account) -> session;
        bySide = new LinkedGroups(slab, new SlotRings(rows, RINGS), sessions, false);
        byInstrument = new LinkedGroups(slab, new SlotRings(rows, RINGS + SlotRings.FIELDS), sessions, true);
        byAccount = new AccountIndex(slab, rows, ACCOUNT_RINGS);
    }

    void reserve(final int order) {
        rows.reserve(order);
    }

    /** Notes that an order was appended to its session's. */
    void entered(final int session, final int order) {
        backlog.entered(session);
        final int account = slab.account(order);
        if (account != 0) {
            enteredWithAccount(account);
        } else if (backlog.steps() > MAX_BACKLOG) {
            catchUp(MAX_BACKLOG);
        }
    }

    private void enteredWithAccount(final int account) {
        // An unfinished pass must not continue to scan an account that becomes large.
        selection.end();
        byAccount.entered(account);
        catchUp(MAX_BACKLOG_WITH_ACCOUNTS);
    }

    /** Must be called while the order is still among its session's. */
    void ended(final int session, final int order) {
        if (ranks.has(order)) {
            remove(session, order);
        } else {
            backlog.endedUnindexed();
        }
        if (slab.account(order) != 0) {
            byAccount.ended(slab.account(order));
        }
    }

    void withdraw(final int order) {
        if (ranks.has(order)) {
            removeFromGroups(slab.session(order), order);
            if (slab.account(order) != 0) {
                byAccount.withdraw(order);
            }
        }
        slab.set(order, OrderSlab.WITHDRAWN);
    }

    int firstOfAccount(final int account) {
        catchUp(0);
        return byAccount.all().firstOfAccount(account);
    }

    int nextOfAccount(final int order) {
        catchUp(0);
        return byAccount.all().nextOfAccount(order);
    }

    int countOpen(final int session, final int account, final int instrument) {
        catchUp(0);
        return account != 0
            ? byAccount.countOpen(account, instrument)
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
        return byAccount.groups(account, instrument != OrderSelection.ANY);
    }

    private void catchUp(final int stepsLeft) {
        while (backlog.steps() > stepsLeft) {
            final int order = backlog.step();
            if (order != OrderSlab.NONE) {
                add(order);
            }
        }
    }

    private void add(final int order) {
        ranks.assign(order);
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            bySide.addOrder(slab.session(order), order);
            byInstrument.addOrder(slab.session(order), order);
        }
        if (slab.account(order) != 0) {
            byAccount.add(order);
        }
    }

    private void remove(final int session, final int order) {
        removeFromGroups(session, order);
        if (slab.account(order) != 0) {
            byAccount.remove(order);
        }
        ranks.clear(order);
        backlog.endedIndexed(session, order);
    }

    private void removeFromGroups(final int session, final int order) {
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            selection.skip(order);
            bySide.removeOrder(session, order);
            byInstrument.removeOrder(session, order);
        }
    }
}
