package io.everbook.perpetuals.market;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.Timer;
import io.everbook.protocol.Reason;

/**
 * Applies the passage of time to an instrument. Timers can be late, so every change of prices, settings or status is
 * enclosed in {@link #beforeChange} and {@link #afterChange}.
 */
public final class MarketClock {
    /** The number of missed funding times that a timer publishes singly, within the events of one call. */
    private static final int SINGLE_STEPS = 48;

    private final Store store;
    private final FundingRates rates;
    private final Pauses pauses;
    private final Sources sources;

    /** Creates the rules over a store. */
    public MarketClock(final Store store) {
        this.store = store;
        rates = new FundingRates(store);
        pauses = new Pauses(store);
        sources = new Sources(store);
    }

    /** Handles the instrument's timer, or a change of its trading state. */
    public void advance(final Market market) {
        rates.catchUp(market, SINGLE_STEPS);
        beforeChange(market);
        publishAndSchedule(market);
    }

    /** Discards the prices from before an outage, and pauses the instrument. */
    public void onOutage(final Market market) {
        if (market.hasEnded()) {
            return;
        }
        advance(market);
        sources.expire(market);
        market.set(Field.PRICED_UNTIL_MS, Math.min(market.get(Field.PRICED_UNTIL_MS), store.nowMs() - 1));
        pauses.begin(market);
        store.awaitSweep(market, market.positions() > 0);
        afterChange(market);
    }

    /**
     * Makes up for the calls that a fault has hidden: its own halt, and perhaps an outage. The timer publishes the
     * result, because one call has too few events for all instruments.
     */
    public void onActivation(final Market market) {
        if (!market.hasEnded() && !market.isMatching()
            && (market.is(Field.MATCHING) || store.host().awaitsChannels())) {
            market.set(Field.MATCHING, false);
            pauses.begin(market);
        }
        Timer.MARKET.setNow(store.host(), market.id());
    }

    /** Decides an operator's command to end the pause. */
    public Reason endPause(final Market market) {
        beforeChange(market);
        pauses.end(market);
        afterChange(market);
        return Reason.NONE;
    }

    /** Accounts for the time up to now under the old conditions. */
    public void beforeChange(final Market market) {
        rates.catchUp(market);
        rates.accrue(market);
        pauses.catchUp(market);
    }

    /** Publishes the new conditions, and sets the timer by them. */
    public void afterChange(final Market market) {
        market.set(Field.UPDATE_DUE, true);
        publishAndSchedule(market);
    }

    private void publishAndSchedule(final Market market) {
        final boolean priced = market.isPriced();
        final boolean changed = market.is(Field.UPDATE_DUE) || market.is(Field.PUBLISHED_PRICED) != priced;
        if (changed && !market.listing().isRemoved()) {
            store.events().marketUpdated(market, rates.runningRate(market));
        }
        market.set(Field.UPDATE_DUE, false);
        market.set(Field.PUBLISHED_PRICED, priced);
        market.set(Field.MATCHING, market.isMatching());
        final long staleMs = priced ? market.get(Field.PRICED_UNTIL_MS) + 1 : ExtensionHost.NEVER;
        final long nextMs = Math.min(Math.min(staleMs, pauses.nextMs(market)), market.get(Field.NEXT_FUNDING_MS));
        Timer.MARKET.setMs(store.host(), market.id(), market.hasEnded() ? ExtensionHost.NEVER : nextMs);
    }
}
