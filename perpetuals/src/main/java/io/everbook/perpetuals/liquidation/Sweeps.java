package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.margin.FundingPayments;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.market.FundingRates;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.state.Variables;

/** Visits units as due work (LIQ-2, FND-5). The watchlist and the instruments take turns. */
public final class Sweeps {
    /** Keeps the visits of one call within its events. */
    private static final int BATCH = 32;
    private static final int SWEEP_TURN = 256;
    /** Shorter, so that units that cannot be closed do not slow down the search for others. */
    private static final int WATCHLIST_TURN = 32;
    private static final int MAX_SKIPS = 1_024;

    /** The instrument whose turn it is, or 0 for the watchlist, and its visits in this turn. */
    private enum Name { INSTRUMENT, VISITS }

    private final Store store;
    private final Variables<Name> turn;
    private final Budget budget;
    private final Watchlist watchlist;
    private final Liquidation liquidation;
    private final Rankings rankings;
    private final FundingPayments funding;
    private final FundingRates rates;
    private final Unit unit;

    /** Creates the rules over a store. */
    public Sweeps(final Store store) {
        this.store = store;
        turn = new Variables<>(store.host(), TableId.TURN, Name.values());
        budget = new Budget(store.host());
        watchlist = new Watchlist(store);
        liquidation = new Liquidation(store);
        rankings = new Rankings(store);
        funding = new FundingPayments(store);
        rates = new FundingRates(store);
        unit = new Unit(store);
    }

    /** Returns whether an instrument's sweep, or a liquidation that it has led to, is unfinished. */
    public boolean isPending(final Market market) {
        return market.needsSweep() || liquidation.isRunning() && liquidation.origin() == market;
    }

    /** Takes the next step. */
    public void onTimer() {
        Timer.SWEEP.setNow(store.host(), 0);
        // A record's first call only queues up behind the instruments' timers, so that funding is up to date.
        if (budget.renew() || !budget.allows(Budget.Work.FILLS)) {
            return;
        }
        if (liquidation.isRunning()) {
            liquidation.step();
            return;
        }
        for (int i = 0; i < BATCH && budget.allows(Budget.Work.UNITS) && budget.allows(Budget.Work.SKIPS); i++) {
            if (!visitNext()) {
                rankings.dropAll();
                sleep();
                return;
            }
            if (liquidation.isRunning()) {
                liquidation.step();
                return;
            }
        }
    }

    /** Sets the timer for the watchlist, or for a sweep that waits for its instrument's stops (LIQ-7). */
    private void sleep() {
        long stopsDueNs = ExtensionHost.NEVER;
        for (Market market = store.markets().first(); market != null; market = store.markets().next(market)) {
            stopsDueNs = market.needsSweep() ? Math.min(stopsDueNs, market.stopsDueNs()) : stopsDueNs;
        }
        Timer.SWEEP.setNs(
            store.host(), 0, Math.min(stopsDueNs, Exact.product(watchlist.nextDueMs(), Timer.NANOS_PER_MS)));
        if (stopsDueNs <= store.host().timeNs()) {
            store.host().yieldRecord();
        }
    }

    /** Visits at most one unit, and returns false if no work is due. */
    private boolean visitNext() {
        final Market market = store.markets().find((int) turn.get(Name.INSTRUMENT));
        if (!hasWork(market) || turn.get(Name.VISITS) >= (market == null ? WATCHLIST_TURN : SWEEP_TURN)) {
            return passTurn(market);
        }
        if (market == null) {
            visit(unit.load(watchlist.nextUnit()), watchlist.nextMarket());
        } else {
            sweep(market);
        }
        return true;
    }

    private boolean hasWork(final Market market) {
        return market == null ? watchlist.nextDueMs() <= store.nowMs() : market.needsSweep() && !market.awaitsStops();
    }

    private boolean passTurn(final Market from) {
        int skipped = 0;
        Market market = from;
        do {
            market = store.markets().next(market);
            skipped++;
        } while (market != from && !hasWork(market));
        budget.spend(Budget.Work.SKIPS, skipped);
        turn.set(Name.INSTRUMENT, market != null && hasWork(market) ? market.id() : 0);
        turn.set(Name.VISITS, 0);
        return hasWork(market);
    }

    private void sweep(final Market market) {
        if (!market.is(Field.SWEEPING)) {
            begin(market);
        }
        final int start = (int) market.get(Field.SWEEP_SLOT);
        int slot = start;
        while (slot < Math.min(market.slotLimit(), start + MAX_SKIPS) && market.holdingAt(slot) == Table.NONE) {
            slot++;
        }
        budget.spend(Budget.Work.SKIPS, slot - start);
        market.set(Field.SWEEP_SLOT, slot + 1);
        final int holding = market.holdingAt(slot);
        if (holding != Table.NONE) {
            funding.settle(market, holding);
            visit(unit.load(store.holdings().account(holding), market, holding), market);
        } else if (slot >= market.slotLimit()) {
            end(market);
            passTurn(market);
        }
    }

    private void visit(final Unit visited, final Market market) {
        budget.spend(Budget.Work.UNITS, 1);
        turn.add(Name.VISITS, 1);
        rankings.onVisit();
        liquidation.visit(visited, market);
    }

    private void begin(final Market market) {
        market.set(Field.SWEEP_REQUESTED, false);
        market.set(Field.SWEEPING, true);
        market.set(Field.SWEEP_SLOT, 0);
        market.set(Field.SWEEP_SAW_STEP, false);
        market.set(Field.SWEEP_SAW_PAUSE, market.is(Field.PAUSED) || !market.isPriced());
        rankings.drop(market);
    }

    private void end(final Market market) {
        market.set(Field.SWEEPING, false);
        if (!market.is(Field.SWEEP_SAW_STEP) && market.get(Field.POOL) > 0) {
            funding.emptyPool(market);
            store.events().marketUpdated(market, rates.runningRate(market));
        }
        if (!market.is(Field.SWEEP_SAW_PAUSE) && !FinalSettlement.isRunning(market)) {
            store.awaitSweep(market, false);
        }
    }
}
