package io.everbook.engine.book;

import java.util.function.IntBinaryOperator;

/**
 * Finds and counts orders by session, account, instrument and side, in 36 bytes per order plus its groups. It is
 * derived from the orders and is not part of the state.
 *
 * <p>Most orders close before any query needs them, so indexing is deferred. Recent orders wait in one backlog by
 * session and one by account, from which a query takes its owner's. No result depends on when an order was indexed.
 */
final class OwnerIndex {
    /** Idle time is not spent on this many of the newest orders, most of which close soon. */
    static final int LEFT_WHEN_IDLE = 4_096;

    private static final int IDLE_STEPS = 16;
    private static final int ACCOUNT_RINGS = 3 * SlotRings.FIELDS;

    private final OrderSlab slab;
    private final SlotRows rows = new SlotRows(ACCOUNT_RINGS + AccountIndex.FIELDS);
    private final IndexBacklog sessionBacklog = new IndexBacklog(this::addToSession);
    private final IndexBacklog accountBacklog;
    private final OrderSelection selection;
    private final SessionOrders bySession;
    private final LinkedGroups bySide;
    private final LinkedGroups byInstrument;
    private final AccountIndex byAccount;
    private long newestEntry = IndexBacklog.FIRST_ENTRY;
    private long lastIdleEntry = IndexBacklog.FIRST_ENTRY;

    OwnerIndex(final OrderSlab slab) {
        this.slab = slab;
        final IntBinaryOperator sessions = (session, account) -> session;
        selection = new OrderSelection(slab);
        bySession = new SessionOrders(slab, new SlotRings(rows, 0));
        bySide = new LinkedGroups(slab, new SlotRings(rows, SlotRings.FIELDS), sessions, false);
        byInstrument = new LinkedGroups(slab, new SlotRings(rows, 2 * SlotRings.FIELDS), sessions, true);
        byAccount = new AccountIndex(slab, rows, ACCOUNT_RINGS);
        accountBacklog = new IndexBacklog(byAccount::add);
    }

    /** Makes room for all slots up to the given one, and returns the number of slots that have room. */
    int reserve(final int order) {
        return rows.reserve(order);
    }

    void entered(final int session, final int order) {
        // An unfinished pass must not continue to scan an account that becomes large.
        selection.end();
        slab.entry(order, ++newestEntry);
        sessionBacklog.advanceTo(newestEntry);
        sessionBacklog.add(session, order);
        accountBacklog.advanceTo(newestEntry);
        if (slab.account(order) != 0) {
            accountBacklog.add(slab.account(order), order);
        }
    }

    void ended(final int order) {
        final long entry = slab.entry(order);
        final boolean isInSession = !sessionBacklog.remove(entry);
        final boolean isInAccount = slab.account(order) != 0 && !accountBacklog.remove(entry);
        if (isInSession || isInAccount) {
            remove(order, isInSession, isInAccount);
        }
    }

    private void remove(final int order, final boolean isInSession, final boolean isInAccount) {
        removeFromGroups(order, isInSession, isInAccount);
        if (isInSession) {
            bySession.remove(slab.session(order), order);
        }
        if (isInAccount) {
            byAccount.remove(order);
        }
    }

    void withdraw(final int order) {
        final long entry = slab.entry(order);
        removeFromGroups(
            order, !sessionBacklog.isWaiting(entry), slab.account(order) != 0 && !accountBacklog.isWaiting(entry));
        slab.set(order, OrderSlab.WITHDRAWN);
    }

    /** Indexes a few of the oldest waiting orders, and returns whether there was anything to do. */
    boolean useIdleTime() {
        final long from = Math.max(lastIdleEntry, newestEntry - IndexBacklog.SIZE);
        final long to = Math.min(from + IDLE_STEPS, newestEntry - LEFT_WHEN_IDLE);
        for (long entry = from + 1; entry <= to; entry++) {
            selection.end();
            sessionBacklog.catchUp(entry);
            accountBacklog.catchUp(entry);
            lastIdleEntry = entry;
        }
        return from < to;
    }

    /** Returns the orders by session, with all those of the given session among them. */
    SessionOrders ofSession(final int session) {
        sessionBacklog.catchUpOwner(session);
        return bySession;
    }

    int nextOfPass() {
        return bySession.next();
    }

    /** Returns the orders by account, with all those of the given account among them. */
    AccountIndex ofAccount(final int account) {
        accountBacklog.catchUpOwner(account);
        return byAccount;
    }

    int countOpen(final int session, final int account, final int instrument) {
        if (account != 0) {
            return ofAccount(account).countOpen(account, instrument);
        }
        sessionBacklog.catchUpOwner(session);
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
        sessionBacklog.catchUpOwner(session);
        return instrument == OrderSelection.ANY ? bySide : byInstrument;
    }

    private void addToSession(final int order) {
        final int session = slab.session(order);
        bySession.append(session, order);
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            bySide.addOrder(session, order);
            byInstrument.addOrder(session, order);
        }
    }

    private void removeFromGroups(final int order, final boolean isInSession, final boolean isInAccount) {
        if (!slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            selection.skip(order);
            if (isInSession) {
                bySide.removeOrder(slab.session(order), order);
                byInstrument.removeOrder(slab.session(order), order);
            }
            if (isInAccount) {
                byAccount.removeFromGroups(order);
            }
        }
    }
}
