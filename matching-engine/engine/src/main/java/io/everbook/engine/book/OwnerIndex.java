package io.everbook.engine.book;

import java.util.function.IntBinaryOperator;
import java.util.function.IntConsumer;
import org.agrona.UnsafeApi;

/**
 * Finds and counts orders by session, account, instrument and side, in 36 bytes per order plus its groups. It is
 * derived from the orders and is not part of the state.
 *
 * <p>Most orders close before any query needs them, so indexing is deferred. Recent orders wait in a backlog, from
 * which a query takes its owner's. No result depends on when an order was indexed.
 */
final class OwnerIndex {
    /** Idle time is not spent on this many of the newest orders, most of which close soon. */
    static final int LEFT_WHEN_IDLE = 4_096;

    private static final int IDLE_STEPS = 16;
    private static final int ACCOUNT_RINGS = 3 * SlotRings.FIELDS;

    private final OrderSlab slab;
    private final SlotRows rows = new SlotRows(ACCOUNT_RINGS + AccountIndex.FIELDS);
    private final IntConsumer toSession = this::addToSession;
    private final IntConsumer toAccount = this::addToAccount;
    private final IndexBacklog backlog;
    private final OrderSelection selection;
    private final SessionOrders bySession;
    private final LinkedGroups bySide;
    private final LinkedGroups byInstrument;
    private final AccountIndex byAccount;

    OwnerIndex(final OrderSlab slab) {
        this.slab = slab;
        final IntBinaryOperator sessions = (session, account) -> session;
        selection = new OrderSelection(slab);
        bySession = new SessionOrders(slab, new SlotRings(rows, 0));
        bySide = new LinkedGroups(slab, new SlotRings(rows, SlotRings.FIELDS), sessions, false);
        byInstrument = new LinkedGroups(slab, new SlotRings(rows, 2 * SlotRings.FIELDS), sessions, true);
        byAccount = new AccountIndex(slab, rows, ACCOUNT_RINGS);
        backlog = new IndexBacklog(slab.ringSize(), this::addToBoth);
    }

    /** Makes room for all slots up to the given one, and returns the number of slots that have room. */
    int reserve(final int order) {
        return rows.reserve(order);
    }

    void entered(final int order, final int session, final int account) {
        // An unfinished pass must not continue to scan an account that becomes large.
        selection.end();
        slab.entry(order, backlog.add(order, session, account));
    }

    void ended(final int order, final long row) {
        if (!OrderRow.isAnyOf(row, OrderSlab.LEFT_BACKLOG)) {
            backlog.remove(UnsafeApi.getLong(row + OrderRow.ENTRY));
        }
        if (OrderRow.isAnyOf(row, OrderSlab.IN_SESSION_INDEX | OrderSlab.IN_ACCOUNT_INDEX)) {
            remove(order);
        }
    }

    private void remove(final int order) {
        removeFromGroups(order);
        if (slab.isAnyOf(order, OrderSlab.IN_SESSION_INDEX)) {
            bySession.remove(slab.session(order), order);
        }
        if (slab.isAnyOf(order, OrderSlab.IN_ACCOUNT_INDEX)) {
            byAccount.remove(order);
        }
    }

    void withdraw(final int order) {
        removeFromGroups(order);
        slab.set(order, OrderSlab.WITHDRAWN);
    }

    /** Indexes a few of the oldest waiting orders, and returns whether there was anything to do. */
    boolean useIdleTime() {
        final int steps = Math.min(IDLE_STEPS, backlog.count() - LEFT_WHEN_IDLE);
        for (int step = 0; step < steps; step++) {
            selection.end();
            backlog.indexOldest();
        }
        return steps > 0;
    }

    /** Returns the orders by session, with all those of the given session among them. */
    SessionOrders ofSession(final int session) {
        backlog.catchUp(IndexBacklog.OF_SESSION, session, toSession);
        return bySession;
    }

    /** Returns the orders by session, as far as they are indexed. */
    SessionOrders bySession() {
        return bySession;
    }

    /** Returns the orders by account, with all those of the given account among them. */
    AccountIndex ofAccount(final int account) {
        backlog.catchUp(IndexBacklog.OF_ACCOUNT, account, toAccount);
        return byAccount;
    }

    int countOpen(final int session, final int account, final int instrument) {
        if (account != 0) {
            return ofAccount(account).countOpen(account, instrument);
        }
        backlog.catchUp(IndexBacklog.OF_SESSION, session, toSession);
        return byInstrument.countWithoutAccount(session, instrument, OrderGroups.BUY)
            + byInstrument.countWithoutAccount(session, instrument, OrderGroups.SELL);
    }

    OrderSelection select(final int session, final int account, final int instrument, final int side) {
        selection.begin(groups(session, account, instrument), session, account, instrument, side);
        return selection;
    }

    private OrderGroups groups(final int session, final int account, final int instrument) {
        if (account != OrderSelection.ANY) {
            return ofAccount(account).groups(account, instrument != OrderSelection.ANY);
        }
        backlog.catchUp(IndexBacklog.OF_SESSION, session, toSession);
        return instrument == OrderSelection.ANY ? bySide : byInstrument;
    }

    private void addToBoth(final int order) {
        slab.set(order, OrderSlab.LEFT_BACKLOG);
        addToSession(order);
        addToAccount(order);
    }

    private void addToSession(final int order) {
        if (!slab.isAnyOf(order, OrderSlab.IN_SESSION_INDEX)) {
            final int session = slab.session(order);
            slab.set(order, OrderSlab.IN_SESSION_INDEX);
            bySession.append(session, order);
            if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
                bySide.addOrder(session, order);
                byInstrument.addOrder(session, order);
            }
        }
    }

    private void addToAccount(final int order) {
        if (!slab.isAnyOf(order, OrderSlab.IN_ACCOUNT_INDEX) && slab.account(order) != 0) {
            slab.set(order, OrderSlab.IN_ACCOUNT_INDEX);
            byAccount.add(order);
        }
    }

    private void removeFromGroups(final int order) {
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            selection.skip(order);
            if (slab.isAnyOf(order, OrderSlab.IN_SESSION_INDEX)) {
                bySide.removeOrder(slab.session(order), order);
                byInstrument.removeOrder(slab.session(order), order);
            }
            if (slab.isAnyOf(order, OrderSlab.IN_ACCOUNT_INDEX)) {
                byAccount.removeFromGroups(order);
            }
        }
    }
}
