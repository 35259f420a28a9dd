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
    private final OrderMargins orderMargins;
    private final Unit unit;

    /** Creates the rules over a store. */
    public OrderCheck(final Store store) {
        this.store = store;
        holdings = store.holdings();
        orderMargins = new OrderMargins(store);
        unit = new Unit(store);
    }

    /** Checks an order, and funds its isolated unit. */
    public Reason check(final Market market, final OrderView order) {
        final long lots = market.lots(order.quantity());
        final long addedLots = lots - market.lots(order.replacedQuantity());
        market.recordUse(0, lots == 0 ? 0 : order.value() / market.value(1, lots));
        if (order.replacedQuantity() > 0 && addedLots <= 0 && !worsensPrice(market, order)) {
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
        final long reach = Exact.sum(position + Margins.openLots(market, account, order.side()), addedLots);
        if (reach > market.maxLots() || !holdings.hasRoom(account, market, holding)) {
            return Reason.POSITION_LIMIT;
        }
        market.recordUse(Math.max(reach, reach - position), 0);
        return checkMargin(market, order, holdings.use(account, market), addedLots, reach > 0);
    }

    /** Returns whether an account's orders may take part in an uncross. */
    public boolean mayJoinUncross(final Market market, final int account) {
        return unit.load(account, market).usableEquity() >= unit.initialMargin()
            && staysInRange(market, account, Side.BUY) && staysInRange(market, account, Side.SELL);
    }

    private static boolean worsensPrice(final Market market, final OrderView order) {
        return order.value() > order.replacedValue() || market.hasSafeguards()
            && openLoss(market, order.side(), order.quantity(), order.value())
            > openLoss(market, order.side(), order.replacedQuantity(), order.replacedValue());
    }

    private static long openLoss(final Market market, final Side side, final long quantity, final long value) {
        return Math.max(0, Sides.sign(side) * (value - market.value(market.mark(), market.lots(quantity))));
    }

    /** Checks the position that the orders of this order's side can open, even if the other side's is larger. */
    private Reason checkMargin(
        final Market market, final OrderView order, final int holding, final long addedLots, final boolean opens) {
        final int account = order.account();
        final long size = holdings.size(holding);
        final long before = Margins.exposure(market, account, size);
        final long after =
            Margins.exposure(market, account, size, order.side(), addedLots, order.value() - order.replacedValue());
        if (after <= before && !(opens && market.hasSafeguards())) {
            return Reason.NONE;
        }
        final long leverage = holdings.leverage(holding);
        if (Margins.maxLeverage(market, after) < leverage) {
            return Reason.POSITION_LIMIT;
        }
        final long costs = Exact.sum(openLoss(market, order.side(), order.quantity(), order.value()), order.fee());
        final long addedMargin = Margins.initial(market, after, leverage) - Margins.initial(market, before, leverage);
        unit.load(account, market, holding);
        final long needed = Exact.sum(Exact.sum(unit.initialMargin(), addedMargin), costs);
        final long shortfall = Math.max(0, Exact.sum(needed, -unit.usableEquity()));
        if (shortfall > 0) {
            if (!holdings.isIsolated(holding) || unit.loadCross(account, market.asset()).withdrawable() < shortfall) {
                return Reason.INSUFFICIENT_BALANCE;
            }
            store.wallets().addMargin(market, holding, shortfall);
            store.events().marginMoved(market, holding);
        }
        orderMargins.onOrder(market, holding, order, shortfall);
        return Reason.NONE;
    }

    /** A position that offset the orders at entry may have been closed since. */
    private boolean staysInRange(final Market market, final int account, final Side side) {
        final long position = Sides.sign(side) * holdings.size(holdings.find(account, market));
        final long lots = Margins.openLots(market, account, side);
        return lots == 0 || Math.max(position, -market.capacity()) + lots <= market.capacity();
    }
}
