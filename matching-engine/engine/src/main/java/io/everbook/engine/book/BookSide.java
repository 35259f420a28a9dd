package io.everbook.engine.book;

import io.everbook.protocol.Side;

/**
 * The price levels of one side, in a linked list from best to worst and in a map by price.
 *
 * <p>Prices are compared as keys for which larger is better: the price of a bid, or the bitwise complement of the price
 * of an offer.
 */
public final class BookSide {
    /** Below every key: the limit of a market order. */
    public static final long ANY_PRICE = Long.MIN_VALUE;
    /** No level. */
    public static final int NONE = LevelSlab.NONE;

    /** 0 for bids and -1 for offers. A branch on the side would often be mispredicted. */
    private final long mask;
    private final OrderSlab orders;
    private final LevelSlab levels;
    private final transient LevelMap map;
    private final transient HiddenLevels hiddenLevels;
    private int hiddenOrders;
    private int best = NONE;
    private int worst = NONE;
    private long bestKey;
    private int depth;
    private int changes;
    private long top;

    BookSide(final Side side, final long tickSize, final OrderSlab orders, final LevelSlab levels) {
        this.mask = side == Side.BUY ? 0 : -1;
        this.orders = orders;
        this.levels = levels;
        this.map = new LevelMap(levels, tickSize);
        this.hiddenLevels = new HiddenLevels(orders, levels);
    }

    /** How many levels hold orders. */
    public int depth() {
        return depth;
    }

    /**
     * Counts the levels that were added or removed. The list of levels is unchanged while this count is.
     *
     * @return the modification count.
     */
    public int changes() {
        return changes;
    }

    /**
     * Converts a price to a key of this side.
     *
     * @param price the price in price units.
     * @return a key that is larger for a better price.
     */
    public long key(final long price) {
        return price ^ mask;
    }

    /**
     * Returns whether an aggressor with a limit would trade with this side.
     *
     * @return whether the best level is at the limit or better.
     */
    public boolean isReachedBy(final long limitKey) {
        return best != NONE && bestKey >= limitKey;
    }

    /**
     * The order that trades next, for a side that is not empty.
     *
     * @return the first order of the best level.
     */
    public int bestOrder() {
        return levels.first(best);
    }

    /**
     * The best price, for a side that is not empty.
     *
     * @return in price units.
     */
    public long bestPrice() {
        return key(bestKey);
    }

    /**
     * The best level.
     *
     * @return the level, or {@link #NONE}.
     */
    public int best() {
        return best;
    }

    /**
     * The worst level.
     *
     * @return the level, or {@link #NONE}.
     */
    public int worst() {
        return worst;
    }

    /**
     * The next worse level.
     *
     * @param level a level that holds orders.
     * @return the level, or {@link #NONE}.
     */
    public int worseThan(final int level) {
        return levels.worse(level);
    }

    /**
     * The next better level.
     *
     * @param level a level that holds orders.
     * @return the level, or {@link #NONE}.
     */
    public int betterThan(final int level) {
        return levels.better(level);
    }

    /**
     * The price of a level.
     *
     * @param level a level that holds orders.
     * @return in price units.
     */
    public long price(final int level) {
        return levels.price(level);
    }

    /**
     * The open quantity of a level.
     *
     * @param level a level that holds orders.
     * @return in quantity units; Long.MAX_VALUE where the sum is larger.
     */
    public long quantity(final int level) {
        return levels.quantity(level);
    }

    /** How many orders a level holds. */
    public int count(final int level) {
        return levels.count(level);
    }

    /**
     * The first order of a level.
     *
     * @return the order's slot.
     */
    public int firstOrder(final int level) {
        return levels.first(level);
    }

    /**
     * Returns the next order in the same level.
     *
     * @param order the slot of an order that rests.
     * @return the order's slot, or {@link OrderSlab#NONE}.
     */
    public int orderAfter(final int order) {
        return orders.next(order);
    }

    /** {@return the best level that has a displayed order, or {@link #NONE}} */
    public int bestShown() {
        return hiddenLevels.shownFrom(best);
    }

    /** {@return the next worse level that has a displayed order, or {@link #NONE}} */
    public int nextShown(final int level) {
        return hiddenLevels.shownFrom(levels.worse(level));
    }

    /** {@return the id of the TOP order, which may have closed, or 0 if there is none} */
    public long top() {
        return top;
    }

    /**
     * Sets the TOP order by its id (ALC-3).
     *
     * @param orderId of the order; 0: there is none.
     */
    public void top(final long orderId) {
        top = orderId;
    }

    void append(final int order, final long row) {
        final long price = OrderRow.price(row);
        final long rank = key(price) - mask;
        if (!map.isOnGrid(rank)) {
            map.refine(rank, best, depth);
        }
        final int found = map.find(rank);
        final int level = found == NONE ? open(price, rank) : found;
        final boolean hidden = OrderRow.isAnyOf(row, OrderSlab.HIDDEN);
        if (hidden || hiddenOrders > 0) {
            hiddenOrders += hidden ? 1 : 0;
            hiddenLevels.append(level, order);
            hiddenLevels.changed(level);
        } else {
            levels.append(level, order);
        }
    }

    void remove(final int order, final int level) {
        if (hiddenOrders > 0) {
            removeBesideHidden(level, order);
        } else if (levels.remove(level, order) == 0) {
            close(level);
            levels.free(level);
        }
    }

    private void removeBesideHidden(final int level, final int order) {
        hiddenOrders -= orders.isAnyOf(order, OrderSlab.HIDDEN) ? 1 : 0;
        hiddenLevels.remove(level, order);
        final boolean empty = levels.count(level) == 0;
        if (empty) {
            close(level);
        }
        hiddenLevels.changed(level);
        if (empty) {
            levels.free(level);
        }
    }

    void requeue(final int order) {
        final int level = orders.level(order);
        hiddenLevels.remove(level, order);
        hiddenLevels.append(level, order);
    }

    private int open(final long price, final long rank) {
        final int level = levels.allocate(price);
        levels.rank(level, rank);
        final int worse = map.put(rank, level);
        final int better = worse == NONE ? worst : levels.better(worse);
        levels.neighbours(level, better, worse);
        linkWorse(better, level);
        linkBetter(worse, level);
        depth++;
        changes++;
        if (map.isMissedTooOften()) {
            map.moveWindow(best, depth);
        }
        return level;
    }

    private void close(final int level) {
        map.remove(level);
        linkWorse(levels.better(level), levels.worse(level));
        linkBetter(levels.worse(level), levels.better(level));
        depth--;
        changes++;
    }

    /** Links a level, or the best end of the chain, with what is next worse. */
    private void linkWorse(final int level, final int worse) {
        if (level == NONE) {
            best = worse;
            bestKey = worse == NONE ? 0 : key(levels.price(worse));
        } else {
            levels.worse(level, worse);
        }
    }

    /** Links a level, or the worst end of the chain, with what is next better. */
    private void linkBetter(final int level, final int better) {
        if (level == NONE) {
            worst = better;
        } else {
            levels.better(level, better);
        }
    }
}
