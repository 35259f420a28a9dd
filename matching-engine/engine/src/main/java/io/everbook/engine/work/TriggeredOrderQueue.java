package io.everbook.engine.work;

import io.everbook.engine.book.SpecialTerms;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The stops that a task's trades have triggered and the legs that they have released, in activation order (STP-2): by
 * trade, then by distance from the previous price, then by entry. A trade's released legs follow its triggered stops.
 * Orders are stored by id, because one may close before its turn.
 */
public final class TriggeredOrderQueue {
    private static final long NONE = SpecialTerms.NONE;
    /** Twice the number of earlier trades, plus 1 for a stop. */
    private static final int RANK = 0;
    /** The rank after all others, because ranks are compared without a sign. */
    private static final long LAST = -1;
    private static final int DISTANCE = 1;
    private static final int ENTRY = 2;
    private static final int ORDER_ID = 3;
    private static final int PRICE = 4;

    /** The previous price and the price of each trade that has not been tested against the stops yet. */
    private final LongQueue untested = new LongQueue();
    private final RowHeap queue = new RowHeap(PRICE + 1);
    private long tested;
    private long releases;

    TriggeredOrderQueue() {
    }

    /**
     * Notes a trade. A second trade at the same price cannot trigger anything that the first does not.
     *
     * @param previousPrice the reference price before the trade.
     */
    public void traded(final long previousPrice, final long price) {
        if (untested.isEmpty() || untested.get(untested.size() - 1) != price) {
            untested.add(previousPrice);
            untested.add(price);
        }
    }

    /** Queues a leg whose working order has filled, or the exit of a bracket after any fill. */
    public void release(final long orderId) {
        add(2 * tested + untested.size(), 0, releases++, orderId, NONE);
    }

    /**
     * Queues an order that has been parked again. It comes last, so that no trade of this queue triggers it (TPS-6).
     */
    public void parkedAgain(final long orderId) {
        add(LAST, 0, releases++, orderId, NONE);
    }

    /** {@return whether the next order has been parked again, and only has to be armed} */
    public boolean isNextParkedAgain() {
        return queue.get(0, RANK) == LAST;
    }

    /** {@return whether a trade still has to be tested against the stops} */
    public boolean hasUntested() {
        return !untested.isEmpty();
    }

    /** {@return the price of the oldest untested trade} */
    public long untestedPrice() {
        return untested.get(1);
    }

    /**
     * Queues a stop that the oldest untested trade triggers.
     *
     * @param stopPrice the price from which its distance is measured.
     */
    public void elect(final long orderId, final long stopPrice, final long entry) {
        final long previous = untested.get(0);
        final long distance = previous == NONE ? 0 : Math.max(stopPrice, previous) - Math.min(stopPrice, previous);
        add(2 * tested + 1, distance, entry, orderId, untestedPrice());
    }

    /** Ends the test of the oldest untested trade. */
    public void endTest() {
        untested.take();
        untested.take();
        tested++;
    }

    private void add(final long rank, final long distance, final long entry, final long orderId, final long price) {
        queue.with(RANK, rank).with(DISTANCE, distance).with(ENTRY, entry).with(ORDER_ID, orderId).with(PRICE, price)
            .add();
    }

    /** {@return whether an order waits for its turn} */
    public boolean hasNext() {
        return !queue.isEmpty();
    }

    /** {@return the price that triggered the next order, or NONE if it was released} */
    public long nextPrice() {
        return queue.get(0, PRICE);
    }

    /**
     * Removes the next order.
     *
     * @return its id.
     */
    public long next() {
        return queue.take(ORDER_ID);
    }

    /** Resets the counters once nothing is left, so that a snapshot does not depend on earlier tasks. */
    public void reset() {
        tested = 0;
        releases = 0;
    }

    void write(final LongConsumer out) {
        untested.write(out);
        queue.write(out);
        out.accept(tested);
        out.accept(releases);
    }

    void read(final LongSupplier in) {
        untested.read(in);
        queue.read(in);
        tested = in.getAsLong();
        releases = in.getAsLong();
    }
}
