package io.everbook.engine.book;

import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.LongIndex;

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
    /** The number of each account's indexed orders, plus LARGE if it is large. */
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

    private void groupUnlessFew(final int account) {
        if (!isLarge(account) && sizes.get(account) > FEW) {
            sizes.add(account, LARGE);
            for (int order = all.firstOfAccount(account); order != NONE; order = all.nextOfAccount(order)) {
                addToGroups(all.listOf(order), order);
            }
        }
    }

    void add(final int order) {
        final int account = slab.account(order);
        sizes.add(account, 1);
        if (sizes.get(account) == MANY + 1) {
            groupUnlessFew(account);
        }
        addToGroups(all.addOrder(order), order);
    }

    /** Must be called before an order is marked as withdrawn, and before one that is not withdrawn is removed. */
    void removeFromGroups(final int order) {
        if (isGrouped(order)) {
            final int list = all.listOf(order);
            bySide.removeOrder(list, order);
            byInstrument.removeOrder(list, order);
            adjustCount(order, -1);
        }
    }

    void remove(final int order) {
        final int size = sizes.get(slab.account(order)) - 1;
        sizes.set(slab.account(order), size == LARGE ? 0 : size);
        all.removeOrder(all.listOf(order), order);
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
