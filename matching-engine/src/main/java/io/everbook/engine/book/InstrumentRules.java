package io.everbook.engine.book;

import io.everbook.protocol.Allocation;

/**
 * An instrument's trading rules other than its filters. Bands are in basis points of their reference price, and 0
 * disables a rule.
 *
 * @param staticPrice the reference price before the first trade, or {@link #NO_PRICE} (BND-1).
 * @param minNotional the minimum notional of a limit order.
 * @param breakerBucketNs the length of one bucket of the circuit breaker's window (BRK-1).
 * @param callNs the duration of an auction that the engine starts.
 * @param indicativeIntervalNs the interval between an auction's indicative prices (AUC-3).
 * @param minAllocation the pro-rata share below which an order receives nothing (ALC-2).
 * @param entryBand the price band for order entry.
 * @param executionBand the price band for executions.
 * @param breakerBand the circuit breaker's price band.
 * @param breakerBuckets the number of buckets in the window, from 1 to 16 if there is a breaker.
 * @param maxOpenOrders the limit of open orders per account.
 * @param maxElections the number of stops that one command may trigger (STP-2); 0 means 1,000.
 * @param baseAsset the asset that is traded (RSK-1).
 * @param quoteAsset the asset that is paid.
 * @param allocation how the orders at one price share a trade (ALC-1).
 */
public record InstrumentRules(
    long staticPrice,
    long minNotional,
    long breakerBucketNs,
    long callNs,
    long indicativeIntervalNs,
    long minAllocation,
    int entryBand,
    int executionBand,
    int breakerBand,
    int breakerBuckets,
    int maxOpenOrders,
    int maxElections,
    int baseAsset,
    int quoteAsset,
    Allocation allocation) {
    /** No price. */
    public static final long NO_PRICE = Long.MIN_VALUE;
    /** The default rules. */
    public static final InstrumentRules NONE =
        new InstrumentRules(NO_PRICE, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Allocation.FIFO);

    private static final int WHOLE = 10_000;
    private static final int DEFAULT_ELECTIONS = 1_000;

    /**
     * Returns whether the rules make sense.
     *
     * @return whether each is in its range.
     */
    public boolean isValid() {
        return minNotional >= 0 && callNs >= 0 && indicativeIntervalNs >= 0 && minAllocation >= 0
            && isBand(entryBand) && isBand(executionBand) && isBand(breakerBand)
            && breakerBucketNs >= 0 && breakerBuckets >= 0
            && (breakerBand == 0 || hasWindow())
            && maxOpenOrders >= 0 && maxElections >= 0 && maxElections <= WHOLE && baseAsset >= 0 && quoteAsset >= 0;
    }

    /**
     * Returns whether these rules can be replaced. An asset cannot change once it is set, because orders, fees and
     * busts depend on it.
     *
     * @param changed valid new rules.
     * @return true if the assets are unchanged or were not set.
     */
    public boolean allow(final InstrumentRules changed) {
        return (baseAsset == 0 || baseAsset == changed.baseAsset)
            && (quoteAsset == 0 || quoteAsset == changed.quoteAsset);
    }

    /**
     * How many stops a command may trigger.
     *
     * @return the cap.
     */
    public int electionCap() {
        return maxElections == 0 ? DEFAULT_ELECTIONS : maxElections;
    }

    /**
     * Returns the highest price within a band: reference + floor(|reference| × band / 10,000), computed exactly.
     *
     * @param reference in price units.
     * @param band basis points.
     * @return in price units; Long.MAX_VALUE where it would be larger.
     */
    public static long upper(final long reference, final int band) {
        final long sum = reference + distance(reference, band);
        return sum < reference ? Long.MAX_VALUE : sum;
    }

    /**
     * The lowest price within a band: ceil(reference × (10,000 − band) / 10,000), exact.
     *
     * @param reference in price units.
     * @param band      basis points.
     * @return in price units; never the value that stands for none.
     */
    public static long lower(final long reference, final int band) {
        final long difference = reference - distance(reference, band);
        return difference > reference ? -Long.MAX_VALUE : Math.max(difference, -Long.MAX_VALUE);
    }

    private static long distance(final long reference, final int band) {
        final long size = Math.abs(reference);
        return size / WHOLE * band + size % WHOLE * band / WHOLE;
    }

    private boolean hasWindow() {
        return breakerBuckets >= 1 && breakerBuckets <= Breaker.MAX_BUCKETS && breakerBucketNs >= 1;
    }

    private static boolean isBand(final int band) {
        return band >= 0 && band <= WHOLE;
    }
}
