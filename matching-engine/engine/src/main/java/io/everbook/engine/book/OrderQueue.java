package io.everbook.engine.book;

/** A first-in, first-out queue of orders without a price level: market orders in an auction, and parked orders. */
public final class OrderQueue {
    private final OrderSlab orders;
    private final LevelSlab levels;
    private int level = LevelSlab.NONE;

    OrderQueue(final OrderSlab orders, final LevelSlab levels) {
        this.orders = orders;
        this.levels = levels;
    }

    /**
     * Returns the oldest order.
     *
     * @return its slot, or {@link OrderSlab#NONE}.
     */
    public int first() {
        return level == LevelSlab.NONE ? OrderSlab.NONE : levels.first(level);
    }

    /**
     * The one that came after another.
     *
     * @param order that is in it.
     * @return its slot, or {@link OrderSlab#NONE}.
     */
    public int after(final int order) {
        return orders.next(order);
    }

    /** How many there are. */
    public int count() {
        return level == LevelSlab.NONE ? 0 : levels.count(level);
    }

    /**
     * The open quantity of all.
     *
     * @return in quantity units; Long.MAX_VALUE where the sum is larger.
     */
    public long quantity() {
        return level == LevelSlab.NONE ? 0 : levels.quantity(level);
    }

    void append(final int order) {
        if (level == LevelSlab.NONE) {
            level = levels.allocate(0);
        }
        levels.append(level, order);
    }

    void remove(final int order) {
        levels.remove(level, order);
        if (levels.count(level) == 0) {
            levels.free(level);
            level = LevelSlab.NONE;
        }
    }

    void increase(final long quantity) {
        if (quantity >= 0) {
            levels.increase(level, quantity);
        } else {
            levels.decrease(level, -quantity);
        }
    }
}
