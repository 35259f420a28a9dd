package io.everbook.engine.book;

import org.agrona.UnsafeApi;

/**
 * Stores the price levels of all books, one cache line per level:
 * <pre>
 *   word 0  price                         word 3   open quantity, what is above | count
 *   word 1  open quantity, lower 63 bits  word 4  next better level | next worse level
 *   word 2  first order | last order, or  word 5  its rank: the price, negated for offers
 *           the next free level           word 6  first hidden order plus one
 * </pre>
 * The total open quantity can exceed 63 bits, so it has a carry field. The engine's state does not depend on which slot
 * a level has. The table allocates only when it grows by a page.
 */
final class LevelSlab extends OffHeapTable {
    static final int NONE = -1;

    private static final int INITIAL = 256;
    private static final int ROW_SHIFT = 6;
    private static final int PRICE = 0;
    private static final int QUANTITY = 8;
    private static final int ENDS = 16;
    private static final int COUNT = 24;
    private static final int NEIGHBOURS = 32;
    private static final int RANK = 40;
    private static final int FIRST_HIDDEN = 48;
    private static final long CARRY = 1L << 32;
    private static final long CARRIES = Long.MAX_VALUE & -CARRY;
    private static final long LOW_32 = 0xFFFF_FFFFL;

    private final OrderSlab orders;
    private final transient LevelTree.Nodes treeNodes = new LevelTree.Nodes();
    private int used;
    private int freeTop = NONE;

    LevelSlab(final OrderSlab orders) {
        super(INITIAL, 1 << ROW_SHIFT);
        this.orders = orders;
    }

    @Override
    int rowShift() {
        return ROW_SHIFT;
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

    long rank(final int level) {
        return get(level, RANK);
    }

    void rank(final int level, final long rank) {
        put(level, RANK, rank);
    }

    /** Creates an empty tree. All trees share their storage. */
    LevelTree newTree() {
        return new LevelTree(treeNodes);
    }

    /** Whether a level holds an order that is not hidden. */
    boolean shows(final int level) {
        return first(level) != firstHidden(level);
    }

    int firstHidden(final int level) {
        return getInt(level, FIRST_HIDDEN) - 1;
    }

    void firstHidden(final int level, final int order) {
        putInt(level, FIRST_HIDDEN, order + 1);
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

    /** Sets a level's links without updating its neighbours. */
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
        final long row = edit(level);
        final long ofOrder = orders.editRow(order);
        final long ends = UnsafeApi.getLong(row + ENDS);
        final int last = (int) ends;
        OrderRow.level(ofOrder, level);
        // Without a predecessor, the order's own link is written twice.
        orders.next(ifNone(last, order, last), order);
        orders.links(order, OrderSlab.NONE, last);
        UnsafeApi.putLong(row + ENDS, (long) ifNone(last, order, (int) (ends >>> 32)) << 32 | order);
        add(row, OrderRow.leaves(ofOrder), 1);
    }

    void insertBefore(final int level, final int order, final int next) {
        orders.level(order, level);
        final int previous = orders.previous(next);
        orders.links(order, next, previous);
        orders.previous(next, order);
        if (previous == OrderSlab.NONE) {
            ends(level, order, last(level));
        } else {
            orders.next(previous, order);
        }
        add(edit(level), orders.leaves(order), 1);
    }

    /** Returns how many orders are left. */
    int remove(final int level, final int order) {
        final long row = edit(level);
        final long ends = UnsafeApi.getLong(row + ENDS);
        final int next = orders.next(order);
        final int previous = orders.previous(order);
        // Without a neighbour, the order's own link is rewritten unchanged.
        orders.next(ifNone(previous, order, previous), next);
        orders.previous(ifNone(next, order, next), previous);
        UnsafeApi.putLong(row + ENDS,
            (long) ifNone(previous, next, (int) (ends >>> 32)) << 32 | ifNone(next, previous, (int) ends) & LOW_32);
        return (int) take(row, orders.leaves(order), 1);
    }

    /** Selects without a branch, because the place of a cancelled order in its level cannot be predicted. */
    private static int ifNone(final int slot, final int then, final int otherwise) {
        return otherwise ^ (then ^ otherwise) & slot >> Integer.SIZE - 1;
    }

    void decrease(final int level, final long quantity) {
        take(edit(level), quantity, 0);
    }

    void increase(final int level, final long quantity) {
        add(edit(level), quantity, 0);
    }

    private static long take(final long row, final long quantity, final int count) {
        final long rest = UnsafeApi.getLong(row + QUANTITY) - quantity;
        final long counted = UnsafeApi.getLong(row + COUNT) - count - (rest >>> Long.SIZE - 1) * CARRY;
        UnsafeApi.putLong(row + QUANTITY, rest & Long.MAX_VALUE);
        UnsafeApi.putLong(row + COUNT, counted);
        return counted;
    }

    private static void add(final long row, final long quantity, final long count) {
        final long sum = UnsafeApi.getLong(row + QUANTITY) + quantity;
        UnsafeApi.putLong(row + QUANTITY, sum & Long.MAX_VALUE);
        UnsafeApi.putLong(row + COUNT, UnsafeApi.getLong(row + COUNT) + count + (sum >>> Long.SIZE - 1) * CARRY);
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
