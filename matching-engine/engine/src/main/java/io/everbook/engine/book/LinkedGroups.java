package io.everbook.engine.book;

import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.LongIndex;

import java.util.function.IntBinaryOperator;

/** Open orders by owner, side and optionally instrument. Every operation takes O(1). Empty groups take no space. */
final class LinkedGroups implements OrderGroups {
    private static final int NONE = OrderSlab.NONE;
    private static final int MISSING = LongIndex.MISSING;
    /** The oldest order, or the next free group. */
    private static final int FIRST = 0;
    private static final int COUNT = 1;
    private static final int WITHOUT_ACCOUNT = 2;
    private static final int FIELDS = 3;
    private static final int SIDE_BITS = 2;

    private final OrderSlab slab;
    private final SlotRings rings;
    private final IntBinaryOperator owners;
    private final boolean byInstrument;
    /** The position of each group's first field. */
    private final LongIndex index = new LongIndex();
    private final IntTable groups = new IntTable();
    private int firstFree = MISSING;

    /** The function gives the owner's number for a session and an account, or NONE if there is no such owner. */
    LinkedGroups(
        final OrderSlab slab, final SlotRings rings, final IntBinaryOperator owners, final boolean byInstrument) {
        this.slab = slab;
        this.rings = rings;
        this.owners = owners;
        this.byInstrument = byInstrument;
    }

    void addOrder(final int owner, final int order) {
        final int known = index.find(key(owner, order));
        final int group = known == MISSING ? open(key(owner, order)) : known;
        groups.set(group + FIRST, rings.append(groups.get(group + FIRST), order));
        adjustCounts(group, order, 1);
    }

    void removeOrder(final int owner, final int order) {
        final int group = index.find(key(owner, order));
        final int first = rings.remove(groups.get(group + FIRST), order);
        adjustCounts(group, order, -1);
        groups.set(group + FIRST, first == NONE ? firstFree : first);
        if (first == NONE) {
            index.remove(key(owner, order));
            firstFree = group;
        }
    }

    @Override
    public int first(final int session, final int account, final int instrument, final int side) {
        return field(key(owners.applyAsInt(session, account), instrument, side), FIRST, NONE);
    }

    @Override
    public int after(final int order) {
        final int owner = owners.applyAsInt(slab.session(order), slab.account(order));
        return rings.after(field(key(owner, order), FIRST, NONE), order);
    }

    @Override
    public int count(final int session, final int account, final int instrument, final int side) {
        return field(key(owners.applyAsInt(session, account), instrument, side), COUNT, 0);
    }

    int countWithoutAccount(final int session, final int instrument, final int side) {
        return field(key(session, instrument, side), WITHOUT_ACCOUNT, 0);
    }

    private int field(final long key, final int field, final int whenEmpty) {
        final int group = index.find(key);
        return group == MISSING ? whenEmpty : groups.get(group + field);
    }

    private void adjustCounts(final int group, final int order, final int change) {
        groups.add(group + COUNT, change);
        groups.add(group + WITHOUT_ACCOUNT, slab.account(order) == 0 ? change : 0);
    }

    private int open(final long key) {
        final int group = firstFree == MISSING ? index.size() * FIELDS : firstFree;
        if (group == firstFree) {
            firstFree = groups.get(group + FIRST);
        }
        groups.set(group + FIRST, NONE);
        index.put(key, group);
        return group;
    }

    private long key(final int owner, final int order) {
        return key(owner, slab.instrument(order), slab.side(order));
    }

    private long key(final int owner, final int instrument, final int side) {
        return (long) owner << Integer.SIZE | (byInstrument ? instrument : 0) << SIDE_BITS | side;
    }
}
