package io.everbook.engine.book;

import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * An instrument's repricing pegged orders in entry order, and the best prices at their last repricing (PEG-2). It is
 * derived from the orders, except that a snapshot holds those prices while the instrument has pending work.
 */
public final class PeggedOrders {
    /** The maximum per instrument, which bounds the repricing that one command can cause. */
    public static final int MOST = 1_000;

    private final SpecialTerms specials;
    private int[] orders = new int[0];
    private int count;
    private boolean isSettled;
    private boolean isQueued;
    private long bid;
    private long offer;

    PeggedOrders(final SpecialTerms specials) {
        this.specials = specials;
    }

    /** {@return how many there are} */
    public int count() {
        return count;
    }

    /**
     * {@return the slot of the order at a place, from 0, the oldest}
     *
     * @param place an index below the count.
     */
    public int at(final int place) {
        return orders[place];
    }

    /**
     * Adds an order where its entry number puts it.
     *
     * @param order the order's slot.
     */
    public void add(final int order) {
        if (count == orders.length) {
            orders = Arrays.copyOf(orders, 2 * count + 1);
        }
        int at = count++;
        for (; at > 0 && specials.isEnteredBefore(order, orders[at - 1]); at--) {
            orders[at] = orders[at - 1];
        }
        orders[at] = order;
        isSettled = false;
    }

    /**
     * Takes out an order that is there.
     *
     * @param order the order's slot.
     */
    public void remove(final int order) {
        int at = 0;
        while (orders[at] != order) {
            at++;
        }
        System.arraycopy(orders, at + 1, orders, at, --count - at);
        isSettled &= count > 0;
    }

    /**
     * {@return whether all pegs have been repriced for these best prices}
     *
     * @param bestBid NONE where there is none.
     * @param bestOffer NONE where there is none.
     */
    public boolean areAt(final long bestBid, final long bestOffer) {
        return isSettled && bid == bestBid && offer == bestOffer;
    }

    /**
     * Records the best prices from which the pegs are priced.
     *
     * @param bestBid NONE where there is none.
     * @param bestOffer NONE where there is none.
     */
    public void settle(final long bestBid, final long bestOffer) {
        isSettled = count > 0;
        bid = bestBid;
        offer = bestOffer;
    }

    /** Forces a repricing at the next check, whatever the best prices are. */
    public void unsettle() {
        isSettled = false;
    }

    /** {@return the best bid from which the pegs are priced} */
    public long bid() {
        return bid;
    }

    /** {@return the best offer from which the pegs are priced} */
    public long offer() {
        return offer;
    }

    /** {@return whether the instrument is queued for repricing} */
    public boolean isQueued() {
        return isQueued;
    }

    /** {@return whether there are any, and they are not queued yet} */
    public boolean needsQueueing() {
        return count > 0 && !isQueued;
    }

    public void queued(final boolean queued) {
        isQueued = queued;
    }

    /** Writes the best prices from which the pegs are priced. */
    public void write(final LongConsumer out) {
        out.accept(isSettled ? 1 : 0);
        if (isSettled) {
            out.accept(bid);
            out.accept(offer);
        }
    }

    /** Reads what {@link #write} wrote, after the orders were added. */
    public void read(final LongSupplier in) {
        if (Words.within("whether pegs are settled", in, 0, 1) == 1) {
            settle(in.getAsLong(), in.getAsLong());
        }
    }
}
