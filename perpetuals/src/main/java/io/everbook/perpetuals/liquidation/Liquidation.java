package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Listing;
import io.everbook.api.extension.Table;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.margin.Margins;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Sides;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.state.Variables;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import static io.everbook.perpetuals.math.Exact.MILLION;

/**
 * Liquidates one unit at a time (LIQ-3, LIQ-4). Each step makes at most one request of the engine. Commands can come
 * between two steps, so each step assesses the unit again.
 */
final class Liquidation {
    private enum Phase { IDLE, CANCELLING, CLOSING, DELEVERAGING }

    private enum Name {
        PHASE, UNIT,
        /** The instrument through which the unit was found. */
        ORIGIN,
        /** The instrument of the last request, or 0. */
        REQUESTED,
        /** The last record in which the current order was entered or traded. */
        ORDER_SEQUENCE,
        /** The quantity that the current order has not filled. */
        UNFILLED
    }

    private static final Phase[] PHASES = Phase.values();
    /** Only one unit is liquidated at a time, so a longer wait for stops would hold up all other instruments. */
    private static final long MAX_WAIT_NS = 1_000_000_000;
    /** How far a bankrupt position's limit reaches beyond its maintenance margin, as a multiple of the slippage. */
    private static final long REACH = 4;

    /** When the visit ends unless the stops have run, or 0. */
    private enum Wait { END_NS }

    private final Exact exact = new Exact();
    private final Store store;
    private final Variables<Name> state;
    private final Variables<Wait> wait;
    private final Margins margins = new Margins();
    private final Unit unit;
    private final Budget budget;
    private final Watchlist watchlist;
    private final InsuranceFund fund;
    private final ClosingOrder order;
    private final Deleveraging deleveraging;

    Liquidation(final Store store) {
        this.store = store;
        state = new Variables<>(store.host(), TableId.VISIT, Name.values());
        wait = new Variables<>(store.host(), TableId.LIQUIDATION_WAIT, Wait.values());
        unit = new Unit(store);
        budget = new Budget(store.host());
        watchlist = new Watchlist(store);
        fund = new InsuranceFund(store);
        order = new ClosingOrder(store);
        deleveraging = new Deleveraging(store);
    }

    boolean isRunning() {
        return phase() != Phase.IDLE;
    }

    Market origin() {
        return store.markets().find((int) state.get(Name.ORIGIN));
    }

    /** Assesses a unit, and begins its liquidation if that is due. */
    void visit(final Unit visited, final Market origin) {
        watchlist.afterVisit(visited, origin);
        if (!visited.isUnsafe() || !visited.mayBeLiquidated()) {
            return;
        }
        if (visited.awaited() != null) {
            visited.awaited().requestSweep();
            return;
        }
        state.set(Name.UNIT, visited.key());
        state.set(Name.ORIGIN, origin.id());
        enter(Phase.CANCELLING);
        order.restart();
        if (visited.hasPositions()) {
            final Market largest = store.holdings().market(order.next(visited));
            store.events().liquidationStarted(visited.account(), largest, visited.equity(), visited.maintenance());
        }
    }

    void step() {
        final Market requested = store.markets().find((int) state.get(Name.REQUESTED));
        unit.load(state.get(Name.UNIT));
        final Market awaited = requested != null && requested.listing().isBusy() ? requested : unit.awaited();
        if (awaited != null && waitFor(awaited)) {
            return;
        }
        wait.set(Wait.END_NS, 0);
        final boolean continues = awaited == null && unit.mayBeLiquidated() && switch (phase()) {
            case CANCELLING -> unit.isUnsafe() && cancelNext(requested);
            case CLOSING -> unit.isUnsafe() && closeNext();
            default -> deleveraging.step(unit);
        };
        if (!continues) {
            watchlist.afterVisit(unit.load(unit.key()), origin());
            enter(Phase.IDLE);
        }
    }

    /** Returns false once the visit has waited too long. The instrument's next sweep then finds the unit (LIQ-7). */
    private boolean waitFor(final Market market) {
        final long nowNs = store.host().timeNs();
        if (market.hasCrashRules()) {
            wait.set(Wait.END_NS, wait.get(Wait.END_NS) == 0 ? Exact.sum(nowNs, MAX_WAIT_NS) : wait.get(Wait.END_NS));
            if (nowNs >= wait.get(Wait.END_NS)) {
                market.requestSweep();
                return false;
            }
            Timer.SWEEP.setNs(store.host(), 0, Math.min(market.stopsDueNs(), wait.get(Wait.END_NS)));
        }
        store.host().yieldRecord();
        return true;
    }

    /** Checks the liquidated side of a match. An order that resumes in a later record may have lost its cause. */
    Verdict check(final Market market, final TradeView trade) {
        final Side side = trade.takerSide();
        final int holding = store.holdings().find(trade.account(side), market);
        unit.load(trade.account(side), market, holding);
        final boolean resumes = state.get(Name.ORDER_SEQUENCE) != store.host().sequence();
        final boolean isAbandoned = market.hasCrashRules() && (!isRunning() || state.get(Name.UNIT) != unit.key());
        if (!market.allowsLiquidation() || !unit.mayBeLiquidated() || resumes && !unit.isUnsafe() || isAbandoned
            || budget.isSpent(Budget.Work.FILLS)
            || !Sides.reduces(store.holdings().size(holding), Sides.sign(side) * market.lots(trade.quantity()))) {
            return Verdict.REFUSED;
        }
        return -fund.toFund(unit, market, trade) > fund.capacity(market) ? Verdict.TAKER_UNFUNDED : Verdict.TRADE;
    }

    /** Returns what the fund receives for a fill that is about to be booked. */
    long beforeFill(final Market market, final TradeView trade) {
        return fund.toFund(unit.load(trade.account(trade.takerSide()), market), market, trade);
    }

    void afterFill(final Market market, final TradeView trade, final long toFund) {
        state.set(Name.ORDER_SEQUENCE, store.host().sequence());
        fund.settle(unit.load(trade.account(trade.takerSide()), market), market, toFund, trade.tradeId());
        store.events().liquidationTraded(market, trade, trade.takerSide());
        state.add(Name.UNFILLED, -trade.quantity());
        if (state.get(Name.UNFILLED) > 0 && budget.isSpent(Budget.Work.FILLS)) {
            order.retry(store.holdings().find(unit.account(), market));
        }
    }

    void afterDeleveragingFill(final Market market, final TradeView trade) {
        deleveraging.afterFill(unit.load(state.get(Name.UNIT)), market, trade);
    }

    /** If a settlement closes the last position during a visit, the debt belongs to the settled instrument. */
    void afterSettlementFill(final Market market, final TradeView trade) {
        if (isRunning() && market.hasSafeguards() && unit.load(state.get(Name.UNIT)).backs(market)
            && (unit.account() == trade.account(Side.BUY) || unit.account() == trade.account(Side.SELL))) {
            state.set(Name.ORIGIN, market.id());
        }
    }

    /** Asks every instrument, because parked orders leave no trace in the unit. */
    private boolean cancelNext(final Market last) {
        int skipped = 0;
        Market market = store.markets().next(last);
        while (market != null && (market.listing().orderCount(unit.account()) == 0 || !unit.backs(market))) {
            market = store.markets().next(market);
            skipped++;
        }
        budget.spend(Budget.Work.SKIPS, skipped);
        if (market == null) {
            enter(Phase.CLOSING);
            return unit.hasPositions() ? closeNext() : payDebt();
        }
        store.host().cancelOrders(unit.account(), market.id(), EndReason.LIQUIDATION);
        state.set(Name.REQUESTED, market.id());
        return true;
    }

    /** Pays the debt of a unit without positions (ADL-4), unless a lost deposit may still arrive. Ends the visit. */
    private boolean payDebt() {
        if (!store.host().awaitsChannels()) {
            fund.cover(unit, origin(), watchlist.deficit(unit));
        }
        return false;
    }

    private boolean closeNext() {
        final int holding = order.next(unit);
        if (holding == Table.NONE) {
            enter(Phase.DELEVERAGING);
            return deleveraging.begin(unit) && deleveraging.step(unit);
        }
        final Market market = store.holdings().market(holding);
        state.set(Name.REQUESTED, market.id());
        state.set(Name.ORDER_SEQUENCE, store.host().sequence());
        if (enterOrder(market, store.holdings().size(holding)) == Reason.BUSY) {
            store.host().yieldRecord();
        } else {
            order.markTried(holding);
        }
        return true;
    }

    private Reason enterOrder(final Market market, final long size) {
        final Listing listing = market.listing();
        final Side side = size > 0 ? Side.SELL : Side.BUY;
        final long slippage = slippage(market, size);
        final long limit = listing.roundToTick(side, side == Side.SELL
            ? Math.max(listing.minPrice(), market.mark() - slippage)
            : Math.min(listing.maxPrice(), market.mark() + slippage));
        if (limit < listing.minPrice() || limit > listing.maxPrice()) {
            return Reason.NO_LIQUIDITY;
        }
        final long lots = Math.abs(size);
        final boolean slices = market.get(Setting.SLICE) > 0 && unit.equity() >= 0
            && market.value(market.mark(), lots) > market.get(Setting.SLICE_ABOVE);
        final long quantity = market.quantity(slices ? exact.ceil(lots, market.get(Setting.SLICE), MILLION) : lots);
        state.set(Name.UNFILLED, quantity);
        return store.host()
            .forceOrder(unit.account(), market.id(), side, limit, quantity, TimeInForce.IOC, Ids.LIQUIDATION);
    }

    /** The limit's distance from the mark, which covers the position's maintenance margin and grows as equity falls. */
    private long slippage(final Market market, final long size) {
        final long setting = market.get(Setting.SLIPPAGE);
        if (!market.hasCrashRules()) {
            return market.hasSafeguards() ? scaled(market, setting) : exact.floor(market.mark(), setting, MILLION);
        }
        final long firstRate = Setting.rate(market.setting(Setting.termsIndex(0)));
        return margins.maintenance(market, size) / market.value(1, Math.abs(size))
            + scaled(market, Math.max(setting, REACH * Math.min(setting, firstRate)));
    }

    /** Grows from 0 at the maintenance margin to a rate of the mark at bankruptcy. */
    private long scaled(final Market market, final long rate) {
        return exact.floor(exact.floor(market.mark(), rate, MILLION),
            unit.maintenance() - Math.max(0, unit.equity()), unit.maintenance());
    }

    private Phase phase() {
        return PHASES[(int) state.get(Name.PHASE)];
    }

    private void enter(final Phase phase) {
        state.set(Name.PHASE, phase.ordinal());
        state.set(Name.REQUESTED, 0);
    }
}
