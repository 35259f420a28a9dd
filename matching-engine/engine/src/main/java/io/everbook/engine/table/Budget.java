package io.everbook.engine.table;

import java.util.function.LongSupplier;

/**
 * How much work the current record may still do (WRK-1). Work is counted, never timed, so that all sites stop at the
 * same point. Reading an order or a price level costs 1. Numbered events are counted by their execution ids, which
 * costs the publishers nothing.
 */
public final class Budget {
    /** The cost of an event, and of moving an order from one structure to another. */
    public static final int EVENT = 8;
    /** The budget of a record, in events. */
    public static final int EVENTS_PER_RECORD = 10_000;

    private static final long UNLIMITED = 1L << 61;

    private final long limitedSize;
    private LongSupplier events = () -> 0;
    private long size = UNLIMITED;
    private long end = UNLIMITED;

    /** Creates a budget that is unlimited until {@link #limit} is called. */
    public Budget(final int eventsPerRecord) {
        limitedSize = (long) eventsPerRecord * EVENT;
    }

    /** {@return a budget that is never spent} */
    public static Budget unlimited() {
        return new Budget(0);
    }

    /**
     * Has events count as work.
     *
     * @param published counts the events published so far.
     */
    public void countEvents(final LongSupplier published) {
        events = published;
    }

    /** Sets whether the following records have a limit. */
    public void limit(final boolean isLimited) {
        size = isLimited ? limitedSize : UNLIMITED;
    }

    /** {@return whether records have a limit, which they have since logic version 7} */
    public boolean isLimited() {
        return size != UNLIMITED;
    }

    /** {@return the whole budget of a record} */
    public long size() {
        return size;
    }

    /**
     * Starts a record.
     *
     * @param eventsNow the current count of events; passing it saves every record a call of the supplier.
     */
    public void renew(final long eventsNow) {
        end = eventsNow * EVENT + size;
    }

    /**
     * Counts work.
     *
     * @param cost in reads.
     */
    public void spend(final long cost) {
        end -= cost;
    }

    /**
     * Gives back what was set aside, or what has a limit of its own.
     *
     * @param cost in reads.
     */
    public void refund(final long cost) {
        end += cost;
    }

    /** {@return what is left; it is negative if the last step has overdrawn the budget} */
    public long left() {
        return end - events.getAsLong() * EVENT;
    }

    /** {@return whether no further step may start in this record} */
    public boolean isSpent() {
        return left() <= 0;
    }
}
