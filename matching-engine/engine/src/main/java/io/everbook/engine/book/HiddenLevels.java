package io.everbook.engine.book;

/**
 * Queues a side's hidden orders after the displayed orders at the same price (HID-1), and skips levels that hold only
 * hidden orders. It indexes the worst level of each run of such levels, so a side without hidden orders costs nothing.
 */
final class HiddenLevels {
    private static final int NONE = LevelSlab.NONE;

    private final OrderSlab orders;
    private final LevelSlab levels;
    private final LevelTree runEnds;

    HiddenLevels(final OrderSlab orders, final LevelSlab levels) {
        this.orders = orders;
        this.levels = levels;
        runEnds = levels.newTree();
    }

    /** Returns the first level with a displayed order, from the given one towards the worst. Either may be NONE. */
    int shownFrom(final int level) {
        return isHidden(level) ? levels.worse(runEnds.floor(key(level))) : level;
    }

    void append(final int level, final int order) {
        final int firstHidden = levels.firstHidden(level);
        final boolean hidden = orders.isAnyOf(order, OrderSlab.HIDDEN);
        if (hidden || firstHidden == OrderSlab.NONE) {
            levels.append(level, order);
        } else {
            levels.insertBefore(level, order, firstHidden);
        }
        if (hidden && firstHidden == OrderSlab.NONE) {
            levels.firstHidden(level, order);
        }
    }

    void remove(final int level, final int order) {
        if (order == levels.firstHidden(level)) {
            levels.firstHidden(level, orders.next(order));
        }
        levels.remove(level, order);
    }

    /** Must be called after a level has gained or lost an order; for an empty level, after it has left the chain. */
    void changed(final int level) {
        update(level);
        if (levels.better(level) != NONE) {
            update(levels.better(level));
        }
    }

    private void update(final int level) {
        final boolean endsRun = levels.count(level) > 0 && isHidden(level) && !isHidden(levels.worse(level));
        final boolean indexed = runEnds.find(key(level)) != NONE;
        if (endsRun && !indexed) {
            runEnds.put(key(level), level);
        } else if (indexed && !endsRun) {
            runEnds.remove(key(level));
        }
    }

    private boolean isHidden(final int level) {
        return level != NONE && !levels.shows(level);
    }

    private long key(final int level) {
        return LevelMap.place(levels.rank(level));
    }
}
