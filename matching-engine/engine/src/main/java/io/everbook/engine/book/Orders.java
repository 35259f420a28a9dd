package io.everbook.engine.book;

import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.table.IntTable;

/**
 * All live orders and their indexes: by slot, by client order id, by session in entry order, and by account, instrument
 * and side. Resting orders are also linked into their books.
 */
public final class Orders implements Freeze.Table {
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final transient ClientOrderIndex byClientId;
    private final transient OwnerIndex byOwner;
    /** By account key. Unlike the index by owner, it is always up to date, because every new order needs it. */
    private final transient IntTable held = new IntTable();
    private int reservedSlots;
    /** Takes the place of the index by owner in a frozen copy. */
    private transient SessionOrders frozenBySession;

    /**
     * Creates an empty set.
     *
     * @param bound         how many may be live at once.
     * @param maxGeneration how often a slot may be used.
     */
    public Orders(final int bound, final int maxGeneration) {
        slab = new OrderSlab(bound, maxGeneration);
        specials = new SpecialTerms(slab);
        byClientId = new ClientOrderIndex(slab);
        byOwner = new OwnerIndex(slab);
    }

    /** The orders themselves. */
    public OrderSlab slab() {
        return slab;
    }

    /** Returns the additional terms of special orders. */
    public SpecialTerms specials() {
        return specials;
    }

    /**
     * How much of a resting order can trade before it loses its place.
     *
     * @param order the order's slot.
     * @return the peak of an iceberg, else the whole open quantity.
     */
    public long peak(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) && specials.get(order, SpecialTerms.DISPLAY) > 0
            ? specials.get(order, SpecialTerms.PEAK)
            : slab.leaves(order);
    }

    /**
     * Finds a live order of a session by client order id.
     *
     * @param session the session's slot.
     * @param high    the first eight bytes.
     * @param low     the last eight bytes.
     * @return the order's slot, or {@link OrderSlab#NONE}.
     */
    public int find(final int session, final long high, final long low) {
        return find(nameHash(session, high, low), session, high, low);
    }

    /**
     * Hashes a session and client order id, for callers that need the hash more than once.
     *
     * @param session the session's slot.
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     */
    public static int nameHash(final int session, final long high, final long low) {
        return ClientOrderIndex.hash(session, high, low);
    }

    /**
     * Finds a live order of a session by client order id.
     *
     * @param session the session's slot.
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     * @return the order's slot, or {@link OrderSlab#NONE}.
     */
    public int find(final int nameHash, final int session, final long high, final long low) {
        return byClientId.find(nameHash, session, high, low);
    }

    /** {@return the address that a search for a client order id reads first} It is valid until an order is entered. */
    public long homeOf(final int nameHash) {
        return byClientId.home(nameHash);
    }

    /**
     * Guesses which order has a client order id, without reading any order.
     *
     * @param nameHash as {@link #nameHash(int, long, long)} gives it.
     * @return a slot that has a row, which is usually the order's if there is one.
     */
    public int guess(final int nameHash) {
        return byClientId.guess(nameHash);
    }

    /**
     * Indexes an order as its session's newest. Its owner, side and client order id must be set.
     *
     * @param order the slot.
     */
    public void enter(final int order) {
        enter(order, slab.session(order), byClientId.hash(order));
    }

    /**
     * Indexes an order, using values that the caller has already computed.
     *
     * @param order the order's slot.
     * @param session the session's slot.
     * @param nameHash the hash of the session and the client order id.
     */
    public void enter(final int order, final int session, final int nameHash) {
        if (order >= reservedSlots) {
            reserve(order);
        }
        byClientId.add(nameHash, order);
        final int account = slab.account(order);
        byOwner.entered(order, session, account);
        held.add(account, 1);
    }

    /** Tables by slot grow with the slab, so that their first use on a large book allocates nothing. */
    private void reserve(final int order) {
        reservedSlots = byOwner.reserve(order);
        specials.reserve(reservedSlots - 1);
    }

    /**
     * Allocates the tables for a number of live orders, so that they do not grow before there are more.
     *
     * @param count how many orders are expected; more than the bound count as the bound.
     */
    public void expect(final int count) {
        final int slots = slab.expectSlots(count);
        reserve(slots - 1);
        byClientId.expect(slots);
    }

    /** Does a few microseconds of the work that a query by owner would otherwise have to do. */
    public boolean useIdleTime() {
        return byOwner.useIdleTime();
    }

    /** Ends an order that no longer rests, and frees its slot. */
    public void end(final int order) {
        final long row = slab.row(order);
        byClientId.remove(order);
        byOwner.ended(order, row);
        held.add(OrderRow.account(row), -1);
        if (OrderRow.isAnyOf(row, OrderSlab.SPECIAL)) {
            specials.detach(order);
        }
        slab.free(order);
    }

    /**
     * Marks a live order as {@link OrderSlab#WITHDRAWN}, so that it no longer counts as open.
     *
     * @param order the order's slot.
     */
    public void withdraw(final int order) {
        byOwner.withdraw(order);
    }

    /**
     * Gives a live order another client order id.
     *
     * @param order the slot.
     * @param high  the first eight bytes.
     * @param low   the last eight bytes.
     */
    public void rename(final int order, final long high, final long low) {
        byClientId.remove(order);
        slab.clientId(order, high, low);
        byClientId.add(byClientId.hash(order), order);
    }

    /**
     * {@return a session's oldest order, withdrawn or not, or {@link OrderSlab#NONE}}
     *
     * @param session the session's slot.
     */
    public int firstOfSession(final int session) {
        return byOwner.ofSession(session).oldest(session);
    }

    /**
     * {@return the order that its session entered after a live order, or {@link OrderSlab#NONE}}
     *
     * @param order the order's slot.
     */
    public int nextOfSession(final int order) {
        return byOwner.ofSession(slab.session(order)).after(order);
    }

    /** {@return an account's first order, withdrawn or not, by session slot and then age, or {@link OrderSlab#NONE}} */
    public int firstOfAccount(final int accountKey) {
        return byOwner.ofAccount(accountKey).all().firstOfAccount(accountKey);
    }

    /**
     * {@return the order of the same account that follows a live order, or {@link OrderSlab#NONE}}
     *
     * @param order the order's slot.
     */
    public int nextOfAccount(final int order) {
        return byOwner.ofAccount(slab.account(order)).all().nextOfAccount(order);
    }

    /**
     * {@return how many orders that are not withdrawn an account has in an instrument; for the key 0, how many the
     * session has there without an account}
     *
     * @param session the session's slot.
     * @param instrument the instrument's slot.
     */
    public int countOpen(final int session, final int accountKey, final int instrument) {
        return byOwner.countOpen(session, accountKey, instrument);
    }

    /** {@return how many rows of the table an account holds, including those of withdrawn orders} */
    public int heldBy(final int accountKey) {
        return held.get(accountKey);
    }

    /**
     * Selects a session's orders that are not withdrawn. The account, the instrument and the side may each be
     * {@link OrderSelection#ANY}. The account key 0 selects nothing.
     *
     * @param session the session's slot.
     * @param instrument the instrument's slot.
     * @param side as a raw schema value.
     * @return the selection, which the next call reuses.
     */
    public OrderSelection select(final int session, final int accountKey, final int instrument, final int side) {
        return byOwner.select(session, accountKey, instrument, side);
    }

    /**
     * Begins a pass over a session's orders, the oldest first; orders may end in its course, but none may be entered,
     * and no other pass may begin.
     *
     * @param session the session's slot.
     * @return the order's slot; {@link OrderSlab#NONE} if the session has none.
     */
    public int firstOf(final int session) {
        return (byOwner == null ? frozenBySession : byOwner.ofSession(session)).first(session);
    }

    /** {@return the next order of the pass that is still live; {@link OrderSlab#NONE} at its end} */
    public int nextOfPass() {
        return (byOwner == null ? frozenBySession : byOwner.bySession()).next();
    }

    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        final Orders frozen = (Orders) copy;
        freeze.onComplete(() -> frozen.frozenBySession = SessionOrders.ofAll(frozen.slab));
    }

    /** Starts to fetch what a search for a client order id reads first, without waiting for it. */
    public void touch(final int nameHash) {
        ClientOrderSegment.touch(byClientId.home(nameHash));
    }
}
