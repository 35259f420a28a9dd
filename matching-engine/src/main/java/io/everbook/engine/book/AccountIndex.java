package io.everbook.engine.book;

import io.everbook.engine.state.IntTable;
import io.everbook.engine.state.LongIndex;

/**
 * The part of {@link OwnerIndex} that finds and counts orders by account. Most accounts have a few orders, which a
 * query simply reads. Only large accounts take time and memory for groups and counts. An account becomes large when a
 * query finds it with more than {@link #FEW} orders, or when it exceeds {@link #MANY}, and stays large until its last
 * order ends.
 */
final class AccountIndex {
    static final int FIELDS = 3 * SlotRings.FIELDS;
    static final int FEW = 16;
    /** Bounds the orders that one call may have to put into groups. */
    static final int MANY = 256;

    private static final int NONE = OrderSlab.NONE;
    private static final int LARGE = 1 << 30;

    private final OrderSlab slab;
    private final AccountOrders all;
    private final ScannedGroups scannedBySide;
    private final ScannedGroups scannedByInstrument;
    private final LinkedGroups bySide;
    private final LinkedGroups byInstrument;
    /** The number of each account's live orders, indexed or not, plus LARGE if it is large. */
    private final IntTable sizes = new IntTable();
    /** The number of open orders by large account and instrument. */
    private final LongIndex openOrders = new LongIndex();

    AccountIndex(final OrderSlab slab, final SlotRows rows, final int firstField) {
        this.slab = slab;
        all = new AccountOrders(slab, new SlotRings(rows, firstField));
        scannedBySide = new ScannedGroups(slab, all, false);
        scannedByInstrument = new ScannedGroups(slab, all, true);
        bySide = new LinkedGroups(slab, new SlotRings(rows, firstField + SlotRings.FIELDS), all::list, false);
        byInstrument = new LinkedGroups(slab, new SlotRings(rows, firstField + 2 * SlotRings.FIELDS), all::list, true);
    }

    AccountOrders all() {
        return all;
    }

    /** Counts a new order, which is indexed later. */
    void entered(final int account) {
        final int size = sizes.get(account);
        sizes.set(account, size + 1);
        if (size == 0) {
            all.reserve(account);
        } else if (size == MANY) {
            groupUnlessFew(account);
        }
    }

    private void groupUnlessFew(final int account) {
        if (!isLarge(account) && sizes.get(account) > FEW) {
            sizes.add(account, LARGE);
            for (int order = all.firstOfAccount(account); order != NONE; order = all.nextOfAccount(order)) {
                addToGroups(all.listOf(order), order);
            }
        }
    }

    /** Counts the end of an order that is not indexed, or no longer. */
    void ended(final int account) {
        final int size = sizes.get(account) - 1;
        sizes.set(account, size == LARGE ? 0 : size);
    }

    void add(final int order) {
        addToGroups(all.addOrder(order), order);
    }

    /** Must be called before an indexed order is marked as withdrawn. */
    void withdraw(final int order) {
        removeFromGroups(all.listOf(order), order);
    }

    void remove(final int order) {
        final int list = all.listOf(order);
        removeFromGroups(list, order);
        all.removeOrder(list, order);
    }

    OrderGroups groups(final int account, final boolean ofInstrument) {
        groupUnlessFew(account);
        if (isLarge(account)) {
            return ofInstrument ? byInstrument : bySide;
        }
        return ofInstrument ? scannedByInstrument : scannedBySide;
    }

    int countOpen(final int account, final int instrument) {
        groupUnlessFew(account);
        return isLarge(account) ? counted(key(account, instrument)) : scannedByInstrument.count(account, instrument);
    }

    private void addToGroups(final int list, final int order) {
        if (isGrouped(order)) {
            bySide.addOrder(list, order);
            byInstrument.addOrder(list, order);
            adjustCount(order, 1);
        }
    }

    private void removeFromGroups(final int list, final int order) {
        if (isGrouped(order)) {
            bySide.removeOrder(list, order);
            byInstrument.removeOrder(list, order);
            adjustCount(order, -1);
        }
    }

    private void adjustCount(final int order, final int change) {
        final long key = key(slab.account(order), slab.instrument(order));
        final int count = counted(key) + change;
        if (count == 0) {
            openOrders.remove(key);
        } else {
            openOrders.put(key, count);
        }
    }

    private int counted(final long key) {
        final int count = openOrders.find(key);
        return count == LongIndex.MISSING ? 0 : count;
    }

    private boolean isGrouped(final int order) {
        return isLarge(slab.account(order)) && !slab.isAnyOf(order, OrderSlab.WITHDRAWN);
    }

    private boolean isLarge(final int account) {
        return sizes.get(account) >= LARGE;
    }

    private static long key(final int account, final int instrument) {
        return (long) account << Integer.SIZE | instrument;
    }
}
