package io.everbook.engine.book;

/**
 * The price levels of all books, each in a slot that is a row in one cache line:
 * <pre>
 *   word 0  price                         word 3  has hidden ones, 1 bit | open quantity, what is above | count
 *   word 1  open quantity, lower 63 bits  word 4  next better level | next worse level
 *   word 2  first order | last order, or  word 5  its place on its side, as the map of levels has it
 *           the next free level
 * </pre>
 * The sum of open quantities may pass 63 bits, so that it is kept with a carry. No part of the state depends on which
 * slot a level has. Grows by pages; allocates nothing else.
 */
final class LevelSlab extends Lines {
    static final int NONE = -1;

    private static final int INITIAL = 256;
    private static final int PRICE = 0;
    private static final int QUANTITY = 8;
    private static final int ENDS = 16;
    private static final int COUNT = 24;
    private static final int NEIGHBOURS = 32;
    private static final int PLACE = 40;
    private static final long CARRY = 1L << 32;
    private static final long CARRIES = Long.MAX_VALUE & -CARRY;
    /** Set with the first hidden order, and kept: without it the last order need not be looked at. */
    private static final long HIDDEN = Long.MIN_VALUE;
    private static final long LOW_32 = 0xFFFF_FFFFL;

    private final OrderSlab orders;
    private int used;
    private int freeTop = NONE;

    LevelSlab(final OrderSlab orders) {
        super(INITIAL);
        this.orders = orders;
    }

    int allocate(final long price) {
        final int level = freeTop != NONE ? popFree() : nextFresh();
        put(level, PRICE, price);
        put(level, ENDS, -1L);
        put(level, COUNT, 0);
        return level;
    }

    void free(final int level) {
        put(level, ENDS, freeTop);
        freeTop = level;
    }

    long price(final int level) {
        return get(level, PRICE);
    }

    long place(final int level) {
        return get(level, PLACE);
    }

    void place(final int level, final long place) {
        put(level, PLACE, place);
    }

    long quantity(final int level) {
        return (get(level, COUNT) & CARRIES) == 0 ? get(level, QUANTITY) : Long.MAX_VALUE;
    }

    int count(final int level) {
        return (int) get(level, COUNT);
    }

    int first(final int level) {
        return (int) (get(level, ENDS) >>> 32);
    }

    int last(final int level) {
        return (int) get(level, ENDS);
    }

    int better(final int level) {
        return (int) (get(level, NEIGHBOURS) >>> 32);
    }

    int worse(final int level) {
        return (int) get(level, NEIGHBOURS);
    }

    /** Links a level with its neighbours, which don't learn of it. */
    void neighbours(final int level, final int better, final int worse) {
        put(level, NEIGHBOURS, (long) better << 32 | worse & LOW_32);
    }

    void better(final int level, final int better) {
        neighbours(level, better, worse(level));
    }

    void worse(final int level, final int worse) {
        neighbours(level, better(level), worse);
    }

    void append(final int level, final int order) {
        final int last = last(level);
        final boolean hidden = orders.isAnyOf(order, OrderSlab.HIDDEN);
        orders.level(order, level);
        if (last == OrderSlab.NONE) {
            orders.links(order, OrderSlab.NONE, OrderSlab.NONE);
            ends(level, order, order);
        } else if (hidden || get(level, COUNT) >= 0 || !orders.isAnyOf(last, OrderSlab.HIDDEN)) {
            orders.links(order, OrderSlab.NONE, last);
            orders.next(last, order);
            ends(level, first(level), order);
        } else {
            insertBeforeHidden(level, order, last);
        }
        add(level, orders.leaves(order), hidden ? HIDDEN | 1 : 1);
    }

    /** What shows ranks before all that doesn't (HID-1). */
    private void insertBeforeHidden(final int level, final int order, final int last) {
        int next = last;
        int previous = orders.previous(next);
        while (previous != OrderSlab.NONE && orders.isAnyOf(previous, OrderSlab.HIDDEN)) {
            next = previous;
            previous = orders.previous(next);
        }
        orders.links(order, next, previous);
        orders.previous(next, order);
        if (previous == OrderSlab.NONE) {
            ends(level, order, last);
        } else {
            orders.next(previous, order);
        }
    }

    void remove(final int level, final int order) {
        final int next = orders.next(order);
        final int previous = orders.previous(order);
        if (previous != OrderSlab.NONE) {
            orders.next(previous, next);
        }
        if (next != OrderSlab.NONE) {
            orders.previous(next, previous);
        }
        ends(level, previous == OrderSlab.NONE ? next : first(level), next == OrderSlab.NONE ? previous : last(level));
        take(level, orders.leaves(order), 1);
    }

    void decrease(final int level, final long quantity) {
        take(level, quantity, 0);
    }

    void increase(final int level, final long quantity) {
        add(level, quantity, 0);
    }

    private void take(final int level, final long quantity, final int count) {
        final long rest = get(level, QUANTITY) - quantity;
        final long counted = get(level, COUNT) - count;
        put(level, QUANTITY, rest & Long.MAX_VALUE);
        put(level, COUNT, rest < 0 ? counted - CARRY : counted);
    }

    /** The count is that of orders, with HIDDEN if they are. */
    private void add(final int level, final long quantity, final long count) {
        final long sum = get(level, QUANTITY) + quantity;
        final long counted = (get(level, COUNT) & ~(count & HIDDEN)) + count;
        put(level, QUANTITY, sum & Long.MAX_VALUE);
        put(level, COUNT, sum < 0 ? counted + CARRY : counted);
    }

    private void ends(final int level, final int first, final int last) {
        put(level, ENDS, (long) first << 32 | last & LOW_32);
    }

    private int popFree() {
        final int level = freeTop;
        freeTop = (int) get(level, ENDS);
        return level;
    }

    private int nextFresh() {
        grow(used + 1);
        return used++;
    }
}
