package io.everbook.engine.book;

import io.everbook.engine.table.IntTable;

/**
 * The indexed orders of each account, withdrawn or not: a list for each session, oldest first. An account's lists are
 * the nodes of a tree by session slot, which usually has a single node.
 */
final class AccountOrders extends SlotTrees {
    private static final int SESSION = SlotTrees.FIELDS;
    /** The oldest order, or the next free list. */
    private static final int FIRST = SESSION + 1;

    private final OrderSlab slab;
    private final SlotRings rings;
    private final SlotRows lists;
    /** Each account's root plus one, so that an unset entry is NONE. */
    private final IntTable roots = new IntTable();
    private int used;
    private int free;
    private int firstFree;

    AccountOrders(final OrderSlab slab, final SlotRings rings) {
        this(slab, rings, new SlotRows(FIRST + 1));
    }

    private AccountOrders(final OrderSlab slab, final SlotRings rings, final SlotRows lists) {
        super(lists);
        this.slab = slab;
        this.rings = rings;
        this.lists = lists;
    }

    /** Returns the number of an account's list for a session, or NONE if it would be empty. */
    int list(final int session, final int account) {
        final int list = listFrom(session, account);
        return list != NONE && key(list) == session ? list : NONE;
    }

    int listOf(final int order) {
        return list(slab.session(order), slab.account(order));
    }

    /** Appends an order and returns its list. */
    int addOrder(final int order) {
        final int known = listOf(order);
        final int list = known == NONE ? open(slab.session(order), slab.account(order)) : known;
        lists.set(list, FIRST, rings.append(oldest(known), order));
        return list;
    }

    void removeOrder(final int list, final int order) {
        final int first = rings.remove(oldest(list), order);
        lists.set(list, FIRST, first == NONE ? firstFree : first);
        if (first == NONE) {
            roots.set(slab.account(order), remove(list) + 1);
            firstFree = list;
            free++;
        }
    }

    /** Returns NONE for the list NONE. */
    int oldest(final int list) {
        return list == NONE ? NONE : lists.get(list, FIRST);
    }

    int nextInList(final int list, final int order) {
        return rings.after(oldest(list), order);
    }

    int firstOfAccount(final int account) {
        return oldest(listFrom(0, account));
    }

    int nextOfAccount(final int order) {
        final int next = nextInList(listOf(order), order);
        return next != NONE ? next : oldest(listFrom(slab.session(order) + 1, slab.account(order)));
    }

    @Override
    long key(final int list) {
        return lists.get(list, SESSION);
    }

    @Override
    long tieBreaker(final int list) {
        return list;
    }

    private int listFrom(final int session, final int account) {
        return ceiling(roots.get(account) - 1, session);
    }

    private int open(final int session, final int account) {
        final int list = free == 0 ? used++ : firstFree;
        if (free == 0) {
            lists.reserve(list);
        } else {
            firstFree = lists.get(list, FIRST);
            free--;
        }
        lists.set(list, SESSION, session);
        roots.set(account, add(roots.get(account) - 1, list) + 1);
        return list;
    }
}
