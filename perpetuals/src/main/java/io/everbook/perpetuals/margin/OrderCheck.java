package io.everbook.perpetuals.margin;

import io.everbook.api.extension.OrderView;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Sides;
import io.everbook.perpetuals.state.Store;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Admits orders to the book (MGN-5) and to an uncross (MGN-8). */
public final class OrderCheck {
    private final Store store;
    private final Holdings holdings;
    private final Unit unit;

    /** Creates the rules over a store. */
    public OrderCheck(final Store store) {
        this.store = store;
        holdings = store.holdings();
        unit = new Unit(store);
    }

    /** Checks an order, and funds its isolated unit. */
    public Reason check(final Market market, final OrderView order) {
        final long lots = market.lots(order.quantity());
        final long addedLots = lots - market.lots(order.replacedQuantity());
        market.recordUse(0, lots == 0 ? 0 : order.value() / market.value(1, lots));
        if (order.replacedQuantity() > 0 && addedLots <= 0 && order.value() <= order.replacedValue()) {
            return Reason.NONE;
        }
        if (market.hasEnded()) {
            return Reason.WRONG_STATE;
        }
        if (order.isReduceOnly() || order.isParked()) {
            return Reason.NONE;
        }
        if (!market.isPriced()) {
            return Reason.NO_REFERENCE;
        }
        final int account = order.account();
        final int holding = holdings.find(account, market);
        final long position = Sides.sign(order.side()) * holdings.size(holding);
        final long reach = Exact.sum(position + openLots(market, account, order.side()), addedLots);
        if (reach > market.maxLots() || !holdings.hasRoom(account, market, holding)) {
            return Reason.POSITION_LIMIT;
        }
        market.recordUse(Math.max(reach, reach - position), 0);
        return checkMargin(market, order, holdings.use(account, market));
    }

    /** Returns whether an account's orders may take part in an uncross. */
    public boolean mayJoinUncross(final Market market, final int account) {
        return unit.load(account, market).equity() >= unit.initialMargin()
            && staysInRange(market, account, Side.BUY) && staysInRange(market, account, Side.SELL);
    }

    private Reason checkMargin(final Market market, final OrderView order, final int holding) {
        final int account = order.account();
        final long size = holdings.size(holding);
        final long bids = market.listing().openValue(account, Side.BUY);
        final long offers = market.listing().openValue(account, Side.SELL);
        final long added = order.value() - order.replacedValue();
        final long before = Margins.exposure(market, size, bids, offers);
        final long after = order.side() == Side.BUY
            ? Margins.exposure(market, size, Exact.sum(bids, added), offers)
            : Margins.exposure(market, size, bids, Exact.sum(offers, added));
        if (after <= before) {
            return Reason.NONE;
        }
        final long leverage = holdings.leverage(holding);
        if (Margins.maxLeverage(market, after) < leverage) {
            return Reason.POSITION_LIMIT;
        }
        final long valueAtMark = market.value(market.mark(), market.lots(order.quantity()));
        final long openLoss = Math.max(0, Sides.sign(order.side()) * (order.value() - valueAtMark));
        final long addedMargin = Exact.ceilDiv(after, leverage) - Exact.ceilDiv(before, leverage);
        unit.load(account, market, holding);
        final long needed = Exact.sum(Exact.sum(unit.initialMargin(), addedMargin), Exact.sum(openLoss, order.fee()));
        final long shortfall = Exact.sum(needed, -unit.equity());
        return shortfall <= 0 ? Reason.NONE : cover(market, holding, shortfall);
    }

    private Reason cover(final Market market, final int holding, final long shortfall) {
        if (!holdings.isIsolated(holding)
            || unit.loadCross(holdings.account(holding), market.asset()).withdrawable() < shortfall) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        store.wallets().addMargin(market, holding, shortfall);
        store.events().marginMoved(market, holding);
        return Reason.NONE;
    }

    /** A position that offset the orders at entry may have been closed since, and auction trades are not checked. */
    private boolean staysInRange(final Market market, final int account, final Side side) {
        final long position = Sides.sign(side) * holdings.size(holdings.find(account, market));
        final long lots = openLots(market, account, side);
        return lots == 0 || Math.max(position, -market.capacity()) + lots <= market.capacity();
    }

    private static long openLots(final Market market, final int account, final Side side) {
        return market.lots(market.listing().openQuantity(account, side));
    }
}
