package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Table;
import io.everbook.api.extension.TradeView;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Variables;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Closes a bankrupt unit's positions against ranked counterparties, one trade a step (ADL-1, ADL-3, ADL-4). */
final class Deleveraging {
    private enum Name {
        /** Whether the fund has been asked to pay for the whole unit, as it is before version 8. */
        COVERED,
        /** The instrument that is being closed, or 0, and its bankruptcy price's distance from the mark. */
        INSTRUMENT, DISTANCE,
        /** The unit's figures after the last step, which reveal a change from outside. */
        EQUITY, MAINTENANCE
    }

    private static final int MARK_INDEX = 0;

    private final Exact exact = new Exact();
    private final Store store;
    private final Holdings holdings;
    private final Variables<Name> state;
    private final InsuranceFund fund;
    private final ClosingOrder order;
    private final Rankings rankings;
    private final Unit counterparty;

    Deleveraging(final Store store) {
        this.store = store;
        holdings = store.holdings();
        state = new Variables<>(store.host(), TableId.DELEVERAGING, Name.values());
        fund = new InsuranceFund(store);
        order = new ClosingOrder(store);
        rankings = new Rankings(store);
        counterparty = new Unit(store);
    }

    /** Begins from the unit's present figures, and returns whether they call for deleveraging. */
    boolean begin(final Unit unit) {
        order.restart();
        state.set(Name.COVERED, 0);
        state.set(Name.INSTRUMENT, 0);
        remember(unit);
        return unit.equity() < 0;
    }

    /** Takes a step, and returns whether another must follow. */
    boolean step(final Unit unit) {
        final boolean changed =
            unit.equity() != state.get(Name.EQUITY) || unit.maintenance() != state.get(Name.MAINTENANCE);
        if (changed && !begin(unit)) {
            return false;
        }
        final Market current = store.markets().find((int) state.get(Name.INSTRUMENT));
        final int started = current == null ? Table.NONE : holdings.find(unit.account(), current);
        final boolean continues = holdings.size(started) != 0 && unit.backs(current) && current.allowsLiquidation();
        final int holding = continues ? started : order.next(unit);
        if (holding == Table.NONE) {
            return false;
        }
        final Market market = holdings.market(holding);
        if (market.listing().isBusy()) {
            store.host().yieldRecord();
        } else if (rankings.prepare(market, -Long.signum(holdings.size(holding)))) {
            if (!continues) {
                fixPrice(unit, market, holding);
            }
            tradeNext(unit.account(), market, holdings.size(holding));
        }
        return true;
    }

    void afterFill(final Unit unit, final Market market, final TradeView trade) {
        final Side bankrupt = trade.account(Side.BUY) == unit.account() ? Side.BUY : Side.SELL;
        store.events().deleveraged(market, trade, Side.BUY, bankrupt == Side.BUY);
        store.events().deleveraged(market, trade, Side.SELL, bankrupt == Side.SELL);
        store.events().liquidationTraded(market, trade, bankrupt);
        remember(unit);
        if (!unit.hasPositions() && unit.wallet() > 0) {
            fund.settle(unit, market, unit.wallet(), trade.tradeId());
        }
    }

    private void fixPrice(final Unit unit, final Market market, final int holding) {
        final long size = holdings.size(holding);
        final long lotsValue = market.value(1, Math.abs(size));
        if (market.hasSafeguards()) {
            final long deficit = Math.max(0, -fund.share(unit, market, size, Math.abs(size)));
            final long left = deficit - fund.cover(unit, market, deficit);
            state.set(Name.DISTANCE, Math.min(Exact.ceilDiv(left, lotsValue), maxDistance(market, size)));
            remember(unit.load(unit.key()));
        } else {
            if (state.get(Name.COVERED) == 0) {
                state.set(Name.COVERED, 1);
                fund.cover(unit, market, -unit.equity());
                remember(unit.load(unit.key()));
            }
            final long share = fund.share(unit, market, size, Math.abs(size));
            state.set(Name.DISTANCE, Exact.ceilDiv(Math.max(0, -share), lotsValue));
        }
        state.set(Name.INSTRUMENT, market.id());
        order.markTried(holding);
    }

    /** Counterparties give up no more than the index, the basis and one funding payment can have given them. */
    private long maxDistance(final Market market, final long size) {
        final long basis = market.get(Setting.MARK_MODE) == MARK_INDEX ? 0 : 2 * market.get(Setting.MAX_BASIS);
        final long funding =
            exact.ceil(market.get(Setting.CAP), market.get(Setting.INTERVAL_MS), market.get(Setting.RATE_PERIOD_MS));
        return Exact.sum(store.ranges().adverseMove(market, size),
            exact.ceil(store.ranges().high(market), basis + funding, Exact.MILLION));
    }

    private void tradeNext(final int account, final Market market, final long size) {
        final long price = Math.max(1, Exact.sum(market.mark(), Long.signum(size) * state.get(Name.DISTANCE)));
        final long lossPerLot = market.value(Math.abs(price - market.mark()), 1);
        final long minEquity = Math.max(1, lossPerLot);
        final int other = rankings.first(market, -Long.signum(size), minEquity);
        if (other == 0) {
            state.set(Name.INSTRUMENT, 0);
            return;
        }
        final int holding = holdings.find(other, market);
        if (counterparty.load(other, market, holding).equity() < minEquity) {
            rankings.correct(counterparty, market, holding);
            return;
        }
        final long affordable = lossPerLot == 0 ? Long.MAX_VALUE : counterparty.equity() / lossPerLot;
        final long lots = Math.min(affordable, Math.min(Math.abs(size), Math.abs(holdings.size(holding))));
        final Reason refusal = store.host().bookTrade(size > 0 ? other : account, size > 0 ? account : other,
            market.id(), price, market.quantity(lots), Ids.DELEVERAGING);
        if (refusal == Reason.BUSY) {
            store.host().yieldRecord();
        } else if (refusal != Reason.NONE) {
            state.set(Name.INSTRUMENT, 0);
        }
    }

    private void remember(final Unit unit) {
        state.set(Name.EQUITY, unit.equity());
        state.set(Name.MAINTENANCE, unit.maintenance());
    }
}
