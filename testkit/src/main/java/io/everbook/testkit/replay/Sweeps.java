package io.everbook.testkit.replay;

import io.everbook.cli.csv.OrderRow;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;

/**
 * Compares the fills of aggressive orders with the recording. Consecutive IOC orders with the same time and side form
 * one sweep. The source sometimes lists a sweep's fills out of order, so they are compared as sets of (resting order,
 * quantity). New and market orders may match any order; seed orders, which rested at the source, must not trade on
 * entry.
 */
final class Sweeps {
    private static final long NONE = Long.MIN_VALUE;

    private final Long2LongHashMap open = new Long2LongHashMap(0);
    private final LongHashSet aggressors = new LongHashSet();
    private final Differences differences;
    private long entering = NONE;
    private OrderRow last;
    private long compared;
    private long equal;

    Sweeps(final Differences differences) {
        this.differences = differences;
    }

    /**
     * The next row is about to be sent.
     *
     * @param row the row of the orders file.
     */
    void onRow(final OrderRow row) {
        if (last != null && !last.sameSweep(row)) {
            end();
        }
        entering = row.action() == OrderRow.Action.MARKET || row.action() == OrderRow.Action.NEW ? row.orderId() : NONE;
        if (row.action() == OrderRow.Action.IOC) {
            aggressors.add(row.orderId());
            add(row.resting(), row.quantity());
            last = row;
        }
    }

    /**
     * A trade happened.
     *
     * @param resting the maker.
     * @param quantity the quantity that was exchanged.
     * @param aggressor the taker.
     */
    void onTrade(final long resting, final long quantity, final long aggressor) {
        if (aggressors.contains(aggressor)) {
            add(resting, -quantity);
        } else if (aggressor != entering) {
            differences.add("order " + aggressor + " is not an IOC order but traded " + quantity + " with order "
                + resting);
        }
    }

    /** Completes the last sweep. */
    void end() {
        if (last == null) {
            return;
        }
        compared++;
        if (open.isEmpty()) {
            equal++;
        } else {
            differences.add("sweep ending at message " + last.message() + ", recorded minus replayed quantity by"
                + " resting order: " + open);
        }
        open.clear();
        aggressors.clear();
        last = null;
    }

    long compared() {
        return compared;
    }

    long equal() {
        return equal;
    }

    private void add(final long resting, final long quantity) {
        final long sum = open.get(resting) + quantity;
        if (sum == 0) {
            open.remove(resting);
        } else {
            open.put(resting, sum);
        }
    }
}
