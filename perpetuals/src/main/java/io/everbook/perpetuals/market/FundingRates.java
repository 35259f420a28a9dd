package io.everbook.perpetuals.market;

import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Setting;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Accrues the premium over active time, and moves the funding index at each funding time (FND-1 to FND-3). */
public final class FundingRates {
    private final Int128 premiums = new Int128();
    private final Int128 indices = new Int128();
    private final Int128 amount = new Int128();
    private final Int128 scratch = new Int128();
    private final Store store;

    /** Creates the rules over a store. */
    public FundingRates(final Store store) {
        this.store = store;
    }

    /** Takes the steps that a late timer has not taken yet. It publishes at most four events. */
    public void catchUp(final Market market) {
        catchUp(market, 1);
    }

    /** Returns the rate that the current interval would have if it ended now. Read-only. */
    public long runningRate(final Market market) {
        sumUntil(market, Math.min(store.nowMs(), market.get(Field.NEXT_FUNDING_MS)));
        return market.hasEnded() ? 0 : rate(market);
    }

    /** Takes some steps singly, and the rest in at most three runs: fully active, partly active and not active. */
    void catchUp(final Market market, final int singleSteps) {
        for (int i = 0; market.get(Field.NEXT_FUNDING_MS) <= store.nowMs() && !market.hasEnded(); i++) {
            step(market, i < singleSteps ? 1 : equalIntervals(market));
        }
    }

    /** Adds the time up to now to the sums, so that the premium or the status can change. */
    void accrue(final Market market) {
        sumUntil(market, store.nowMs());
        storeSums(market, store.nowMs());
    }

    private long equalIntervals(final Market market) {
        final long untilMs = activeMs(market, store.nowMs()) == 0
            ? store.nowMs()
            : Math.min(store.nowMs(), market.get(Field.PRICED_UNTIL_MS));
        return Math.max(1, (untilMs - market.get(Field.ACCRUED_MS)) / market.get(Setting.INTERVAL_MS));
    }

    private void step(final Market market, final long intervals) {
        final long intervalMs = market.get(Setting.INTERVAL_MS);
        final long endMs = market.get(Field.NEXT_FUNDING_MS) + (intervals - 1) * intervalMs;
        sumUntil(market, market.get(Field.NEXT_FUNDING_MS));
        market.set(Field.LAST_RATE, rate(market));
        amount.multiply(market.listing().lotValue()).divide(market.get(Setting.RATE_PERIOD_MS));
        store.events().fundingRateFixed(market, endMs, amount.toLong());
        if (amount.signum() != 0) {
            market.set(Field.FUNDING_INDEX, amount.multiply(intervals).add(market.get(Field.FUNDING_INDEX, scratch)));
            market.set(Field.SWEEP_SAW_STEP, true);
            market.requestSweep();
        }
        premiums.set(0);
        indices.set(0);
        storeSums(market, endMs);
        market.set(Field.NEXT_FUNDING_MS, endMs + intervalMs);
        market.set(Field.UPDATE_DUE, true);
    }

    /** Computes A of FND-3 from the sums, leaves it in {@link #amount}, and returns the rate. */
    private long rate(final Market market) {
        premiums.multiply(MILLION);
        amount.set(indices).multiply(market.get(Setting.INTEREST)).subtract(premiums)
            .clamp(scratch.set(indices).multiply(market.get(Setting.DAMPER)))
            .add(premiums)
            .clamp(scratch.set(indices).multiply(market.get(Setting.CAP)));
        return indices.signum() == 0 ? 0 : scratch.set(amount).divide(indices).toLong();
    }

    private void sumUntil(final Market market, final long timeMs) {
        final long activeMs = activeMs(market, timeMs);
        market.get(Field.PREMIUM_SUM, premiums).addProduct(market.get(Field.PREMIUM), activeMs);
        market.get(Field.INDEX_SUM, indices).addProduct(market.get(Field.INDEX), activeMs);
    }

    private void storeSums(final Market market, final long timeMs) {
        market.set(Field.PREMIUM_SUM, premiums);
        market.set(Field.INDEX_SUM, indices);
        market.set(Field.ACCRUED_MS, timeMs);
    }

    private static long activeMs(final Market market, final long timeMs) {
        final long endMs = Math.min(timeMs, market.get(Field.PRICED_UNTIL_MS));
        return market.is(Field.MATCHING) ? Math.max(0, endMs - market.get(Field.ACCRUED_MS)) : 0;
    }
}
