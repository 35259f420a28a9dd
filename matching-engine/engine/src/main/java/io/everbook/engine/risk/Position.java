package io.everbook.engine.risk;

import io.everbook.engine.table.IntTable;

/** An account's net position and live orders in one instrument (RED-1). */
public final class Position {
    private final int account;
    private final int instrument;
    private final int row;
    private final transient IntTable orders = new IntTable();
    private long quantity;
    private long buyQuantity;
    private long buyValue;
    private long sellQuantity;
    private long sellValue;
    private boolean changed;
    private int count;
    private int reducing;

    Position(final int account, final int instrument, final int row) {
        this.row = row;
        this.account = account;
        this.instrument = instrument;
    }

    /** {@return the account's id} */
    public int account() {
        return account;
    }

    int row() {
        return row;
    }

    boolean isChanged() {
        return changed;
    }

    void changed(final boolean now) {
        changed = now;
    }

    /** {@return the instrument's id} */
    public int instrument() {
        return instrument;
    }

    /** {@return above 0: long; below: short} */
    public long quantity() {
        return quantity;
    }

    /**
     * Sets what it holds after a trade.
     *
     * @param now in quantity units.
     */
    void quantity(final long now) {
        quantity = now;
    }

    /** {@return how many live orders it has} */
    public int count() {
        return count;
    }

    /** {@return how many of them may only reduce} */
    public int reducing() {
        return reducing;
    }

    /** Sums the live orders of a side, where an extension clears the instrument. */
    public long openQuantity(final boolean buys) {
        return buys ? buyQuantity : sellQuantity;
    }

    /**
     * Sums the same orders at their limits.
     *
     * @param buys the side.
     */
    public long openValue(final boolean buys) {
        return buys ? buyValue : sellValue;
    }

    /**
     * Changes those sums.
     *
     * @param buys the side.
     * @param open the change of the quantity.
     */
    public void addOpen(final boolean buys, final long open, final long value) {
        if (buys) {
            buyQuantity += open;
            buyValue += value;
        } else {
            sellQuantity += open;
            sellValue += value;
        }
    }

    /**
     * {@return the slot of one of the position's orders} The reduce-only ones come first, in any order.
     *
     * @param place an index below the count.
     */
    public int at(final int place) {
        return orders.get(place);
    }

    /** Adds an order. The table has the index of every order by its slot. */
    void add(final int order, final boolean reduces, final IntTable places) {
        final int place = reduces ? move(reducing++, count++, places) : count++;
        orders.set(place, order);
        places.set(order, place);
    }

    void remove(final int order, final boolean reduces, final IntTable places) {
        final int place = places.get(order);
        move(--count, reduces ? move(--reducing, place, places) : place, places);
    }

    /** Moves an order to a free index, and returns the index that is free afterwards. */
    private int move(final int from, final int to, final IntTable places) {
        if (from != to) {
            orders.set(to, orders.get(from));
            places.set(orders.get(to), to);
        }
        return from;
    }
}
