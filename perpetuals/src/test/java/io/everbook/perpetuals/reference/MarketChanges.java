package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.floor;
import static io.everbook.perpetuals.reference.Expect.equal;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.StateReason;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** Applies time, prices, settings and trading states to the markets (PRC-2, FND-3, FND-5, PAU-1). */
final class MarketChanges {
    private final Model model;

    MarketChanges(final Model model) {
        this.model = model;
    }

    void advance(final Market market, final long nowMs) {
        market.nowMs = nowMs;
        retryHeldIndex(market);
        if (!market.isActive()) {
            market.activeSinceMs = nowMs;
        }
        if (!market.isSettling && market.index != 0 && !market.hasPausedForGap
            && nowMs - market.pricedUntilMs > 60_000) {
            market.hasPausedForGap = true;
            pause(market, "after a gap");
        }
        if (market.isPaused && market.isActive() && nowMs >= market.activeSinceMs + market.settings.graceMs()) {
            endPause(market, "ends after the grace");
        }
    }

    void outage(final Market market) {
        model.respond("outage", Reason.NONE);
        catchUp(market);
        market.accrue();
        market.prices.expireAll();
        market.pricedUntilMs = Math.min(market.pricedUntilMs, market.nowMs - 1);
        market.asset.forgetCertainGains();
        market.awaitsSweep = true;
        market.suspendsWithdrawals = true;
        pause(market, "after an outage");
    }

    void endPause(final Market market, final String cause) {
        market.isPaused = false;
        market.suspendsWithdrawals = false;
        model.deadlines.onSweepRequest(market);
        model.tally.add("PAU-1", cause);
    }

    void configure(final Market market, final PerpetualSettings settings) {
        model.respond("settings", Reason.NONE);
        catchUp(market);
        market.accrue();
        market.settings = settings;
        market.funding.nextMs = (market.nowMs / settings.intervalMs() + 1) * settings.intervalMs();
        if (market.isPriced()) {
            market.pricedUntilMs = Math.max(market.nowMs - 1, market.prices.quorumEndMs());
        }
        model.deadlines.onSweepRequest(market);
    }

    /** Returns the markets that have a new index. */
    List<Market> setPrices(final int source, final List<PriceEntry> entries) {
        final List<Market> repriced = new ArrayList<>();
        model.respond("prices", Reason.NONE);
        for (final PriceEntry entry : entries) {
            final Market market = model.market(entry.instrument());
            if (market.isSettling || !market.prices.record(source, entry)) {
                model.tally.add("price", "ignored");
            } else if (market.prices.quorumEndMs() < market.nowMs) {
                model.tally.add("price", "without a quorum");
            } else {
                if (reprice(market)) {
                    repriced.add(market);
                }
                model.expect("PRC-4", market.published);
            }
        }
        return repriced;
    }

    void settleFinally(final Market market, final long price) {
        final boolean isStopped = EnumSet.of(
            InstrumentState.HALTED, InstrumentState.CANCEL_ONLY, InstrumentState.CLOSED).contains(market.state);
        if (model.respond("final settlement", isStopped && !market.isSettling ? Reason.NONE : Reason.WRONG_STATE)) {
            catchUp(market);
            market.history.add(price);
            market.isSettling = true;
            market.awaitsSweep = true;
            market.mark = price;
            market.heldMark = 0;
        }
    }

    void expectBreaker(final Market market) {
        while (model.peek() instanceof PerpetualEvent.MarketUpdated) {
            onUpdate(model.take(PerpetualEvent.MarketUpdated.class));
        }
        final Event.StateChanged event =
            new Event.StateChanged(market.id, InstrumentState.OPENING_AUCTION, StateReason.CIRCUIT_BREAKER);
        model.expect("BRK-1", event);
        onState(event);
    }

    void onState(final Event.StateChanged event) {
        final Market market = model.market(event.instrument());
        market.accrue();
        market.state = event.state();
        if (event.reason() != StateReason.BAND) {
            market.onTransition(event.reason() == StateReason.CIRCUIT_BREAKER);
        }
        advance(market, market.nowMs);
        require(event.reason() != StateReason.REOPENING || market.isPriced() || !market.isContinuous(),
            "PAU-1 a plan has opened an unpriced instrument", market);
        model.tally.add("state", event.reason());
    }

    /** Other due work can fill a record, so a change first takes the funding steps that the timer has not. */
    void catchUp(final Market market) {
        while (model.peek() instanceof PerpetualEvent.FundingRateFixed step && step.instrument() == market.id) {
            onFunding(model.take(PerpetualEvent.FundingRateFixed.class));
            model.tally.add("FND-3", "before a change");
        }
    }

    /** One event can stand for several equal intervals. */
    void onFunding(final PerpetualEvent.FundingRateFixed event) {
        final Market market = model.market(event.instrument());
        final PerpetualSettings settings = market.settings;
        require(event.timeMs() <= market.nowMs, "FND-3 an early step", event);
        do {
            market.accrue();
            final BigInteger step = market.funding.step(settings, market.contract.k());
            equal("FND-3 step", floor(step, 1), event.step());
        } while (market.funding.nextMs <= event.timeMs());
        equal("FND-3", new PerpetualEvent.FundingRateFixed(market.id, market.funding.nextMs - settings.intervalMs(),
            market.funding.lastRate, event.step(), market.mark, settings.intervalMs(), settings.ratePeriodMs(),
            market.index), event);
        if (event.step() != 0) {
            model.deadlines.onSweepRequest(market);
            model.tally.add("FND-3",
                Math.abs(event.rate()) == settings.cap() ? "capped" : event.step() > 0 ? "longs pay" : "shorts pay");
        }
    }

    void onUpdate(final PerpetualEvent.MarketUpdated event) {
        final Market market = model.market(event.instrument());
        if (market.history.heldSinceMs != 0 && event.priced() && !market.isSettling) {
            require(market.prices.quorumEndMs() >= market.nowMs && reprice(market), "PRC-6 an early index", event);
            equal("PRC-6", market.published, event);
            model.tally.add("PRC-6", "caught up by the timer");
        } else if (market.isPaused && !event.paused()) {
            // A pause without grace ends in the record of the new index, but after the stops that it triggers.
            advance(market, market.nowMs);
        }
        market.published = event;
        if (event.fund() != market.asset.fund) {
            market.positions.values().forEach(position -> equal("FND-5 unsettled funding", 0, position.owed()));
            require(market.funding.pool > 0, "FND-5 the pool is not positive", event);
            market.addToFund(market.funding.pool);
            market.funding.pool = 0;
            equal("FND-5 fund", market.asset.fund, event.fund());
            model.tally.add("FND-5", "fund receives");
        }
    }

    /** Records the mark that the sources imply, and the time of the timer's next attempt (PRC-6, PRC-7). */
    private static void hold(final Market market) {
        market.heldMark = !market.hasCrashRules ? 0 : Math.max(1,
            Math.min(market.prices.medianIndex() + market.mark - market.index, market.contract.maxPrice()));
        market.retryMs = market.nowMs + 10_000 - (market.nowMs - market.history.heldSinceMs) % 10_000;
    }

    /** The timer retries a held index every 10 s. A failed attempt has no event, but it updates the held mark. */
    private void retryHeldIndex(final Market market) {
        if (market.history.heldSinceMs != 0 && market.nowMs >= market.retryMs && !market.isSettling) {
            market.retryMs = Long.MAX_VALUE;
            if (market.prices.quorumEndMs() >= market.nowMs && !market.history.allows(market.prices.medianIndex())) {
                hold(market);
                model.tally.add("PRC-7", "renewed by the timer");
            }
        }
    }

    /** Returns false if the index is held back. */
    private boolean reprice(final Market market) {
        final long before = market.mark;
        catchUp(market);
        market.accrue();
        if (!market.history.offer(market.prices.medianIndex())) {
            market.pricedUntilMs = Math.min(market.pricedUntilMs, market.nowMs - 1);
            market.published = market.update();
            hold(market);
            model.tally.add("PRC-6", "held back");
            return false;
        }
        market.pricedUntilMs = market.prices.quorumEndMs();
        market.hasPausedForGap = false;
        market.heldMark = 0;
        market.prices.computeIndex();
        market.published = market.update();
        if (market.mark != before) {
            model.deadlines.onSweepRequest(market);
        }
        model.tally.add("mark", market.mark == market.index ? MarkMode.INDEX : market.settings.markMode());
        model.tally.add("premium", market.premium == 0 ? "zero" : market.settings.premiumMode());
        return true;
    }

    private void pause(final Market market, final String cause) {
        market.isPaused = true;
        market.prices.basis = BigInteger.ZERO;
        model.tally.add("PAU-1", cause);
    }
}
