package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Table;
import io.everbook.perpetuals.margin.FundingPayments;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.market.MarketClock;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;

/** Closes all positions of an instrument at one price, by pairing longs with shorts in slot order (FIN-1). */
public final class FinalSettlement {
    private static final int MAX_SKIPS = 1_024;
    private static final long RETRY_MS = 1_000;

    private final Store store;
    private final Holdings holdings;
    private final MarketClock clock;
    private final FundingPayments funding;
    private final Budget budget;
    private final InsuranceFund fund;
    private final Watchlist watchlist;
    private final Unit unit;

    /** Creates the rules over a store. */
    public FinalSettlement(final Store store) {
        this.store = store;
        holdings = store.holdings();
        clock = new MarketClock(store);
        funding = new FundingPayments(store);
        budget = new Budget(store.host());
        fund = new InsuranceFund(store);
        watchlist = new Watchlist(store);
        unit = new Unit(store);
    }

    /** Returns whether an instrument's final settlement has begun and not ended. */
    public static boolean isRunning(final Market market) {
        return market.is(Field.SETTLEMENT_PRICE) && !market.is(Field.SETTLED);
    }

    /** Decides the operator's command. */
    public Reason begin(final Market market, final long price) {
        if (price < 1 || price > market.listing().maxPrice()) {
            return Reason.INVALID_FIELD;
        }
        final InstrumentState state = market.listing().state();
        if (market.hasEnded() || state != InstrumentState.HALTED && state != InstrumentState.CANCEL_ONLY
            && state != InstrumentState.CLOSED) {
            return Reason.WRONG_STATE;
        }
        if (market.listing().isBusy()) {
            return Reason.BUSY;
        }
        clock.beforeChange(market);
        store.ranges().record(market, price);
        market.set(Field.SETTLEMENT_PRICE, price);
        market.set(Field.MARK, price);
        store.heldMarks().release(market);
        clock.afterChange(market);
        // Losses at this price are not known until every position has been closed.
        store.awaitSweep(market, true);
        Timer.SETTLEMENT.setNow(store.host(), market.id());
        return Reason.NONE;
    }

    /** Books the next trade, or ends the settlement. */
    public void onTimer(final Market market) {
        if (market.positions() == 0) {
            funding.emptyPool(market);
            market.set(Field.SETTLED, true);
            market.set(Field.UPDATE_DUE, true);
            clock.advance(market);
            store.events().finallySettled(market);
            return;
        }
        Timer.SETTLEMENT.setNow(store.host(), market.id());
        if (budget.allows(Budget.Work.UNITS) && budget.allows(Budget.Work.SKIPS) && budget.allows(Budget.Work.FILLS)) {
            final int seller = seek(market, Field.SETTLEMENT_LONG_SLOT, 1);
            final int buyer = seek(market, Field.SETTLEMENT_SHORT_SLOT, -1);
            if (seller != Table.NONE && buyer != Table.NONE) {
                trade(market, buyer, seller);
            }
        }
    }

    private void trade(final Market market, final int buyer, final int seller) {
        budget.spend(Budget.Work.UNITS, 2);
        if (market.hasSafeguards()) {
            isolateDeficit(market, buyer);
            isolateDeficit(market, seller);
        }
        final long quantity = market.quantity(Math.min(holdings.size(seller), -holdings.size(buyer)));
        final Reason refusal = store.host().bookTrade(holdings.account(buyer), holdings.account(seller), market.id(),
            market.get(Field.SETTLEMENT_PRICE), quantity, Ids.FINAL_SETTLEMENT);
        if (refusal == Reason.BUSY) {
            store.host().yieldRecord();
        } else if (refusal != Reason.NONE) {
            Timer.SETTLEMENT.setMs(store.host(), market.id(), store.nowMs() + RETRY_MS);
        }
    }

    /** Takes a position and its part of a deficit out of a unit whose other positions would inherit that part. */
    private void isolateDeficit(final Market market, final int holding) {
        final int account = holdings.account(holding);
        final long size = holdings.size(holding);
        unit.load(account, market, holding);
        final long share = unit.hasPositionOutside(market) ? fund.share(unit, market, size, Math.abs(size)) : 0;
        if (share < 0) {
            holdings.isolate(holding, true);
            store.wallets().addMargin(market, holding, share - unit.load(account, market, holding).equity());
            store.events().marginSettingsChanged(market, holding);
            store.events().marginMoved(market, holding);
            unit.loadCross(account, market.asset());
            watchlist.afterTrade(unit, holdings.market(unit.first()));
        }
    }

    /** Moves a cursor towards the next position with a sign, and returns its holding if it has got there. */
    private int seek(final Market market, final Field cursor, final int sign) {
        final int start = (int) market.get(cursor);
        int slot = start;
        while (slot < start + MAX_SKIPS && Long.signum(holdings.size(market.holdingAt(slot))) != sign) {
            slot++;
        }
        budget.spend(Budget.Work.SKIPS, slot - start);
        market.set(cursor, slot);
        return slot < start + MAX_SKIPS ? market.holdingAt(slot) : Table.NONE;
    }
}
