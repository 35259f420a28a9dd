package io.everbook.engine.book;

import io.everbook.protocol.Side;

/**
 * The order book of one instrument. It holds two sides of price levels in time priority, market orders that wait for an
 * auction to end, and parked orders, which are live but cannot trade yet.
 */
public final class Book {
    private static final int BUY = Side.BUY.value();

    private final OrderSlab orders;
    private final LevelSlab levels;
    /** Bids, then asks. A branch on the side would often be mispredicted. */
    private final BookSide[] sides;
    private final OrderQueue marketBuys;
    private final OrderQueue marketSells;
    private final OrderQueue parked;
    private final transient ParkedCounts parkedCounts;

    Book(final long tickSize, final OrderSlab orders, final LevelSlab levels, final ParkedCounts parkedCounts) {
        this.orders = orders;
        this.levels = levels;
        this.parkedCounts = parkedCounts;
        sides = new BookSide[] {
            new BookSide(Side.BUY, tickSize, orders, levels), new BookSide(Side.SELL, tickSize, orders, levels)};
        marketBuys = new OrderQueue(orders, levels);
        marketSells = new OrderQueue(orders, levels);
        parked = new OrderQueue(orders, levels);
    }

    /**
     * The side that orders of a side rest on.
     *
     * @param side as a raw schema value.
     * @return bids or asks.
     */
    public BookSide side(final int side) {
        return sides[(side ^ BUY) & 1];
    }

    /**
     * The side that orders of a side trade with.
     *
     * @param side as a raw schema value.
     * @return asks or bids.
     */
    public BookSide opposite(final int side) {
        return sides[~(side ^ BUY) & 1];
    }

    /**
     * The market orders of a side that wait for an auction to end.
     *
     * @param side as a raw schema value.
     */
    public OrderQueue market(final int side) {
        return side == BUY ? marketBuys : marketSells;
    }

    /** The orders off the book, by entry: stops, and pending legs of lists. */
    public OrderQueue parked() {
        return parked;
    }

    /** {@return whether it holds no order at all} */
    public boolean isEmpty() {
        return (sides[0].depth() | sides[1].depth() | marketBuys.count() | marketSells.count() | parked.count()) == 0;
    }

    /**
     * Adds an order to the book. A displayed order goes after the other displayed orders at its price. A hidden or
     * market order goes to the end of its queue.
     *
     * @param order the slot of an order whose side, price and open quantity are set.
     */
    public void rest(final int order) {
        final long row = orders.editRow(order);
        OrderRow.set(row, OrderSlab.RESTING);
        if (OrderRow.isAnyOf(row, OrderSlab.MARKET)) {
            market(OrderRow.side(row)).append(order);
        } else {
            side(OrderRow.side(row)).append(order, row);
        }
    }

    /**
     * Removes a resting order.
     *
     * @param order the slot of the order, whose open quantity must be unchanged.
     */
    public void remove(final int order) {
        final long row = orders.editRow(order);
        if (OrderRow.isAnyOf(row, OrderSlab.MARKET)) {
            market(OrderRow.side(row)).remove(order);
        } else {
            side(OrderRow.side(row)).remove(order, OrderRow.level(row));
        }
        OrderRow.clear(row, OrderSlab.RESTING | OrderSlab.HIDDEN);
    }

    /**
     * Moves a resting order to the back of the queue at its price.
     *
     * @param order the slot of an order that rests.
     */
    public void requeue(final int order) {
        side(orders.side(order)).requeue(order);
    }

    /**
     * Appends an order to the parked orders.
     *
     * @param order the slot of an order that is neither resting nor parked.
     */
    public void park(final int order) {
        orders.set(order, OrderSlab.PARKED);
        parked.append(order);
        parkedCounts.add(order, 1);
    }

    /**
     * Takes a parked order out.
     *
     * @param order the slot of an order that is parked.
     */
    public void unpark(final int order) {
        parked.remove(order);
        parkedCounts.add(order, -1);
        orders.clear(order, OrderSlab.PARKED);
    }

    /**
     * Deducts a fill from a resting order, which keeps its priority.
     *
     * @param order the order's slot.
     * @param quantity the filled quantity, at most the open quantity.
     */
    public void fill(final int order, final long quantity) {
        final long row = orders.editRow(order);
        OrderRow.fill(row, quantity);
        levels.decrease(OrderRow.level(row), quantity);
    }

    /**
     * Changes a parked order's price and total quantity, which keeps its place.
     *
     * @param order    the slot of an order that is parked.
     * @param price    the new limit, or what stands for none.
     * @param quantity the new total, above what has filled.
     */
    public void change(final int order, final long price, final long quantity) {
        final long more = quantity - orders.quantity(order);
        orders.terms(order, price, quantity, orders.leaves(order) + more);
        parked.increase(more);
    }

    /**
     * Lowers the total quantity of an order that rests or is parked, which keeps its place.
     *
     * @param quantity the new total, above what has filled and at most what it was.
     */
    public void lower(final int order, final long quantity) {
        final long less = orders.quantity(order) - quantity;
        orders.terms(order, orders.price(order), quantity, orders.leaves(order) - less);
        levels.decrease(orders.level(order), less);
    }
}
