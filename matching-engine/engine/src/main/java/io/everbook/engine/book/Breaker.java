package io.everbook.engine.book;

import io.everbook.engine.table.Hasher;

import java.util.Arrays;

/**
 * Tracks an instrument's lowest and highest trade price in a rolling window of buckets (BRK-1). Only instruments with a
 * circuit breaker have one.
 */
public final class Breaker {
    /** How many buckets a window may have. */
    public static final int MAX_BUCKETS = 16;

    private static final long NO_BUCKET = Long.MIN_VALUE;

    private final long[] buckets = new long[MAX_BUCKETS];
    private final long[] lowest = new long[MAX_BUCKETS];
    private final long[] highest = new long[MAX_BUCKETS];

    /** Creates an empty window. */
    public Breaker() {
        clear();
    }

    /** Forgets all trades. */
    public void clear() {
        Arrays.fill(buckets, NO_BUCKET);
        Arrays.fill(lowest, 0);
        Arrays.fill(highest, 0);
    }

    /** {@return whether it has had no trade since it was cleared} */
    public boolean isEmpty() {
        for (final long bucket : buckets) {
            if (bucket != NO_BUCKET) {
                return false;
            }
        }
        return true;
    }

    /** Adds a trade's price to the window. */
    public void traded(final InstrumentRules rules, final long timeNs, final long price) {
        final long bucket = Math.floorDiv(timeNs, rules.breakerBucketNs());
        final int at = Math.floorMod(bucket, MAX_BUCKETS);
        final boolean fresh = buckets[at] != bucket;
        lowest[at] = fresh ? price : Math.min(lowest[at], price);
        highest[at] = fresh ? price : Math.max(highest[at], price);
        buckets[at] = bucket;
    }

    /**
     * The lowest price of the window.
     *
     * @return Long.MAX_VALUE if it holds no trade.
     */
    public long lowest(final InstrumentRules rules, final long timeNs) {
        final long now = Math.floorDiv(timeNs, rules.breakerBucketNs());
        long least = Long.MAX_VALUE;
        for (int i = 0; i < MAX_BUCKETS; i++) {
            least = isWithin(rules, now, buckets[i]) ? Math.min(least, lowest[i]) : least;
        }
        return least;
    }

    /**
     * The highest price of the window.
     *
     * @return Long.MIN_VALUE if it holds no trade.
     */
    public long highest(final InstrumentRules rules, final long timeNs) {
        final long now = Math.floorDiv(timeNs, rules.breakerBucketNs());
        long most = Long.MIN_VALUE;
        for (int i = 0; i < MAX_BUCKETS; i++) {
            most = isWithin(rules, now, buckets[i]) ? Math.max(most, highest[i]) : most;
        }
        return most;
    }

    /**
     * Returns whether a trade would breach.
     *
     * @param lowest of the window.
     * @param highest of the window.
     * @return whether it is further from either than the band.
     */
    public static boolean isBreach(
        final InstrumentRules rules, final long lowest, final long highest, final long price) {
        return lowest <= highest && (price > InstrumentRules.upper(lowest, rules.breakerBand())
            || price < InstrumentRules.lower(highest, rules.breakerBand()));
    }

    /**
     * Reads a bucket, for a snapshot.
     *
     * @param at from 0 to {@link #MAX_BUCKETS}, exclusive.
     * @param value 0: its number, 1: its lowest price, 2: its highest.
     */
    public long value(final int at, final int value) {
        return value == 0 ? buckets[at] : value == 1 ? lowest[at] : highest[at];
    }

    /**
     * Sets a bucket, for an instrument made from a snapshot.
     *
     * @param at from 0 to {@link #MAX_BUCKETS}, exclusive.
     * @param least its lowest price.
     * @param most its highest price.
     */
    public void restore(final int at, final long bucket, final long least, final long most) {
        buckets[at] = bucket;
        lowest[at] = least;
        highest[at] = most;
    }

    /** Adds the window to a hash. */
    public void addTo(final Hasher hasher) {
        for (int i = 0; i < MAX_BUCKETS; i++) {
            hasher.add(buckets[i]).add(lowest[i]).add(highest[i]);
        }
    }

    private static boolean isWithin(final InstrumentRules rules, final long now, final long bucket) {
        return bucket != NO_BUCKET && bucket > now - rules.breakerBuckets();
    }
}
