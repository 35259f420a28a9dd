package io.everbook.engine.risk;

import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A session's bid and offer in one instrument, its countdown (DMS-3), and its market maker protection, which sums
 * executions in a rolling window of 16 buckets (MMP-1).
 */
public final class Quote {
    private static final int BUCKETS = 16;
    private static final long NO_BUCKET = -1;
    /** The bits of the stored state. */
    private static final int TRIGGERED = 1;
    private static final int COVERS_ORDERS = 2;
    private static final int COUNTS_DOWN = 4;

    private final int place;
    private final int session;
    private final int instrument;
    private final long[] buckets = new long[BUCKETS];
    private final long[] quantities = new long[BUCKETS];
    private long bid;
    private long offer;
    private long windowNs;
    private long quantityLimit;
    private boolean triggered;
    private boolean coversOrders;
    private long countdownNs;

    Quote(final int place, final int session, final int instrument) {
        this.place = place;
        this.session = session;
        this.instrument = instrument;
    }

    /** {@return its place among all quotes} */
    public int place() {
        return place;
    }

    /** {@return the slot of its session} */
    public int session() {
        return session;
    }

    /** {@return the slot of its instrument} */
    public int instrument() {
        return instrument;
    }

    /** {@return when the countdown ends, or 0 if there is none} */
    public long countdownNs() {
        return countdownNs;
    }

    /**
     * Sets the countdown.
     *
     * @param dueNs when it ends; 0 for none.
     */
    public void countdownNs(final long dueNs) {
        countdownNs = dueNs;
    }

    /** {@return the quantity that triggers the protection, or 0 if there is no protection} */
    public long quantityLimit() {
        return quantityLimit;
    }

    /** {@return the length of the protection's window} */
    public long windowNs() {
        return windowNs;
    }

    /** {@return whether the protection also covers limit orders (MMP-2)} */
    public boolean coversOrders() {
        return coversOrders;
    }

    /**
     * The order of its bid.
     *
     * @return exchange order id, which may have ended; 0: none.
     */
    public long bid() {
        return bid;
    }

    /**
     * The order of its offer.
     *
     * @return exchange order id, which may have ended; 0: none.
     */
    public long offer() {
        return offer;
    }

    /**
     * Sets the order of its bid.
     *
     * @param orderId 0: none.
     */
    public void bid(final long orderId) {
        bid = orderId;
    }

    /**
     * Sets the order of its offer.
     *
     * @param orderId 0: none.
     */
    public void offer(final long orderId) {
        offer = orderId;
    }

    /**
     * Returns whether the protection refuses quotes.
     *
     * @return whether it has triggered since it was set.
     */
    public boolean isTriggered() {
        return triggered;
    }

    /**
     * Sets the protection again, its window empty.
     *
     * @param ofNs length of the window.
     * @param ofQuantity that triggers it; 0: no protection.
     * @param withOrders whether it also covers limit orders.
     */
    public void protect(final long ofNs, final long ofQuantity, final boolean withOrders) {
        coversOrders = withOrders && ofQuantity > 0;
        windowNs = ofNs;
        quantityLimit = ofQuantity;
        triggered = false;
        Arrays.fill(buckets, NO_BUCKET);
        Arrays.fill(quantities, 0);
    }

    /**
     * Adds a trade.
     *
     * @return whether it triggers the protection.
     */
    public boolean traded(final long timeNs, final long quantity) {
        if (quantityLimit == 0 || triggered) {
            return false;
        }
        final long bucket = bucketOf(timeNs);
        final int at = (int) (bucket % BUCKETS);
        quantities[at] = sum(buckets[at] == bucket ? quantities[at] : 0, quantity);
        buckets[at] = bucket;
        triggered = quantity(timeNs) >= quantityLimit;
        return triggered;
    }

    /**
     * What was traded within the window.
     *
     * @return in quantity units; Long.MAX_VALUE where the sum is larger.
     */
    public long quantity(final long timeNs) {
        final long now = bucketOf(timeNs);
        long total = 0;
        for (int i = 0; i < BUCKETS; i++) {
            total = buckets[i] > now - BUCKETS ? sum(total, quantities[i]) : total;
        }
        return total;
    }

    private long bucketOf(final long timeNs) {
        return timeNs / ((windowNs - 1) / BUCKETS + 1);
    }

    private static long sum(final long a, final long b) {
        return a + b < 0 ? Long.MAX_VALUE : a + b;
    }

    void write(final LongConsumer out) {
        out.accept(session);
        out.accept(instrument);
        out.accept(bid);
        out.accept(offer);
        out.accept(
            (triggered ? TRIGGERED : 0) | (coversOrders ? COVERS_ORDERS : 0) | (countdownNs == 0 ? 0 : COUNTS_DOWN));
        if (countdownNs != 0) {
            out.accept(countdownNs);
        }
        out.accept(quantityLimit);
        if (quantityLimit > 0) {
            out.accept(windowNs);
            for (int i = 0; i < BUCKETS; i++) {
                out.accept(buckets[i]);
                out.accept(quantities[i]);
            }
        }
    }

    void read(final LongSupplier in) {
        bid = in.getAsLong();
        offer = in.getAsLong();
        final int bits = Words.within("a protection's state", in, 0, TRIGGERED | COVERS_ORDERS | COUNTS_DOWN);
        triggered = (bits & TRIGGERED) != 0;
        coversOrders = (bits & COVERS_ORDERS) != 0;
        countdownNs = (bits & COUNTS_DOWN) == 0 ? 0 : Words.atLeast("a countdown", in, 1);
        quantityLimit = Words.atLeast("a protection's limit", in, 0);
        if (quantityLimit > 0) {
            windowNs = Words.atLeast("a protection's window", in, 1);
            for (int i = 0; i < BUCKETS; i++) {
                buckets[i] = Words.atLeast("a protection's bucket", in, NO_BUCKET);
                quantities[i] = Words.atLeast("a protection's quantity", in, 0);
            }
        }
    }
}
