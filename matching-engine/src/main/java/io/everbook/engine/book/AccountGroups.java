package io.everbook.engine.book;

import io.everbook.engine.state.IntTable;

/**
 * The live orders of each account in a tree of its own, sorted optionally by instrument, then by session, side and age.
 * Withdrawn orders form a third side. Every operation takes O(log n) in the account's own orders. Trees need no memory
 * per group, which matters because most accounts have about as many groups as orders.
 */
final class AccountGroups extends SlotTrees implements OrderGroups {
    private static final int WITHDRAWN = SIDES - 1;

    private final OrderSlab slab;
    private final OrderRanks ranks;
    private final boolean byInstrument;
    /** Two roots per account, one for each kind of tree. They are stored plus one, so that an unset entry is NONE. */
    private final IntTable roots;

    AccountGroups(
        final OrderSlab slab, final OrderRanks ranks, final SlotRows rows, final int firstField, final IntTable roots,
        final boolean byInstrument) {
        super(rows, firstField);
        this.slab = slab;
        this.ranks = ranks;
        this.roots = roots;
        this.byInstrument = byInstrument;
    }

    /** Allocates the page of an account's roots, so that no query has to allocate many pages at once. */
    void reserve(final int account) {
        roots.add(rootIndex(account), 0);
    }

    void addOrder(final int order) {
        roots.set(rootIndex(slab.account(order)), add(root(slab.account(order)), order) + 1);
    }

    void removeOrder(final int order) {
        roots.set(rootIndex(slab.account(order)), remove(order) + 1);
    }

    @Override
    public int first(final int session, final int account, final int instrument, final int side) {
        return firstAfter(account, key(session, instrument, side), OrderRanks.UNRANKED);
    }

    @Override
    public int after(final int order) {
        return firstAfter(slab.account(order), key(order), ranks.of(order));
    }

    @Override
    public int count(final int session, final int account, final int instrument, final int side) {
        final long key = key(session, instrument, side);
        return count(root(account), key, key + 1);
    }

    /** Counts over all sessions and sides. Only for trees by instrument. */
    int countInInstrument(final int account, final int instrument) {
        return count(root(account), key(0, instrument, 0), key(0, instrument + 1, 0));
    }

    /** Returns the first order after a session and rank, on any side, or NONE. Not for trees by instrument. */
    int nextOnAnySide(final int account, final int session, final long rank) {
        final int next = nextInSession(account, session, rank);
        if (next != NONE) {
            return next;
        }
        final int later = ceiling(root(account), key(session + 1, 0, 0), OrderRanks.UNRANKED);
        return later == NONE ? NONE : nextInSession(account, slab.session(later), OrderRanks.UNRANKED);
    }

    @Override
    long key(final int order) {
        final int side = slab.isAnyOf(order, OrderSlab.WITHDRAWN) ? WITHDRAWN : slab.side(order);
        return key(slab.session(order), slab.instrument(order), side);
    }

    @Override
    long tieBreaker(final int order) {
        return ranks.of(order);
    }

    private int nextInSession(final int account, final int session, final long rank) {
        final int open = ranks.older(
            firstAfter(account, key(session, 0, BUY), rank), firstAfter(account, key(session, 0, SELL), rank));
        return ranks.older(open, firstAfter(account, key(session, 0, WITHDRAWN), rank));
    }

    private int firstAfter(final int account, final long key, final long rank) {
        final int order = ceiling(root(account), key, rank + 1);
        return order != NONE && key(order) == key ? order : NONE;
    }

    private long key(final int session, final int instrument, final int side) {
        return OrderGroups.key(byInstrument ? instrument : 0, session, side);
    }

    private int root(final int account) {
        return roots.get(rootIndex(account)) - 1;
    }

    private int rootIndex(final int account) {
        return 2 * account + (byInstrument ? 1 : 0);
    }
}
