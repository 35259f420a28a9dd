package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.MarginMode;
import io.everbook.protocol.Reason;
import java.util.List;

/** The checks of orders and fills. Each tries the change on the model and takes it back. */
final class MarginRules {
    /** The decision on an order, the money that first moves to its isolated wallet, and whether it needs margin. */
    record Admission(Reason reason, long topUp, boolean needsMargin) {
        Admission(final Reason reason) {
            this(reason, 0, false);
        }
    }

    private MarginRules() {
    }

    /** MGN-5, for an order that is not among the position's orders. The replaced one may be null. */
    static Admission admit(final Order order, final Order replaced) {
        final Position position = order.position;
        if (!order.counts() || replaced != null && replaced.counts()
            && order.lots <= replaced.lots && order.value() <= replaced.value()
            && (!position.market.hasSafeguards || openLoss(order) <= openLoss(replaced))) {
            return new Admission(Reason.NONE);
        }
        if (!position.market.isPriced()) {
            return new Admission(Reason.NO_REFERENCE);
        }
        final long before = position.exposure();
        final List<Order> saved = List.copyOf(position.orders);
        position.orders.remove(replaced);
        position.orders.add(order);
        final Admission admission = judge(order,
            position.exposure(order.sign) > before || position.market.hasSafeguards && position.reach(order.sign) > 0);
        position.orders.clear();
        position.orders.addAll(saved);
        return admission;
    }

    private static Admission judge(final Order order, final boolean needsMargin) {
        final Position position = order.position;
        final Market market = position.market;
        final long exposure = position.exposure(order.sign);
        if (position.reach(order.sign) > market.lots(market.settings.maxPosition())
            || needsMargin && market.maxLeverage(exposure) < position.leverage) {
            return new Admission(Reason.POSITION_LIMIT);
        }
        final long margin = position.unit.initialMargin() - position.initialMargin() + position.margin(exposure);
        final long fee = ceil(product(order.value(), order.takerRate), MILLION);
        final long shortfall = margin + openLoss(order) + fee - position.unit.usableEquity();
        if (!needsMargin || shortfall <= 0) {
            return new Admission(Reason.NONE, 0, needsMargin);
        }
        return position.mode() == MarginMode.ISOLATED && shortfall <= position.cross.withdrawable()
            ? new Admission(Reason.NONE, shortfall, true) : new Admission(Reason.INSUFFICIENT_BALANCE);
    }

    private static long openLoss(final Order order) {
        final Market market = order.position.market;
        return Math.max(0, order.sign * (order.value() - market.value(market.mark, order.lots)));
    }

    /** MGN-7, and the limit of LIQ-4 on the fund's payment. */
    static Verdict judge(final Order taker, final Order maker, final long lots) {
        return judge(taker, maker, lots, maker.price, true);
    }

    /** In an auction, the buyer counts as the taker, and neither order makes. */
    static Verdict judge(final Order taker, final Order maker, final long lots, final long price, final boolean makes) {
        final Market market = taker.position.market;
        final long value = market.value(price, lots);
        final long makerFee = taker.allowsRebate() ? maker.fee(makes, value) : Math.max(0, maker.fee(makes, value));
        if (taker.tag != 0 && -LiquidationRules.toFund(taker.position, lots, price) > market.fundCapacity()) {
            return Verdict.TAKER_UNFUNDED;
        }
        if (taker.position == maker.position) {
            return taker.tag != 0 ? Verdict.MAKER_UNFUNDED
                : !coversPositions(taker.position.unit, taker.fee(false, value) + makerFee)
                    ? Verdict.TAKER_UNFUNDED : market.isPriced() ? Verdict.TRADE : Verdict.UNPRICED;
        }
        boolean enlarges = false;
        long rise = 0;
        for (final Order order : List.of(taker, maker)) {
            final Position position = order.position;
            final long change = order.sign * lots;
            if (!onlyReduces(position, change) && exceedsLimits(position, Math.abs(position.size + change))) {
                return order == taker ? Verdict.TAKER_OVER_LIMIT : Verdict.MAKER_OVER_LIMIT;
            }
            if (order.tag == 0
                && !affords(position, change, price, order == maker ? makerFee : order.fee(false, value))) {
                return order == taker ? Verdict.TAKER_UNFUNDED : Verdict.MAKER_UNFUNDED;
            }
            enlarges |= !onlyReduces(position, change);
            rise += Math.max(0, position.size + change) - Math.max(0, position.size);
        }
        if (enlarges && !market.isPriced()) {
            return Verdict.UNPRICED;
        }
        return rise > 0 && market.openInterest() + rise > market.lots(market.settings.maxOpenInterest())
            ? Verdict.TAKER_OVER_LIMIT : Verdict.TRADE;
    }

    private static boolean exceedsLimits(final Position position, final long lots) {
        final Market market = position.market;
        return lots > market.lots(market.settings.maxPosition())
            || market.hasSafeguards && market.maxLeverage(market.value(market.mark, lots)) < position.leverage;
    }

    /** MM can exceed PM in a tier that the position has drifted into, and F4 must hold there too. */
    private static boolean coversPositions(final Unit unit, final long fees) {
        return unit.usableEquity() - fees >= Math.max(unit.sum(Position::positionMargin), unit.maintenance());
    }

    /** MGN-7: what a fill that opens lots needs from the cross unit, if that is little enough. Otherwise 0. */
    static long draw(final Position position, final long lots, final long price, final long fee) {
        if (!position.market.hasCrashRules || position.unit == position.cross || onlyReduces(position, lots)) {
            return 0;
        }
        final Runnable undo = position.save();
        position.settleFunding();
        position.fill(lots, price, fee);
        final long shortfall =
            Math.max(position.positionMargin(), position.maintenance()) - position.unit.usableEquity();
        final boolean isSmall = shortfall > 0 && shortfall <= Math.abs(position.value()) / 100;
        undo.run();
        return isSmall ? shortfall : 0;
    }

    static boolean onlyReduces(final Position position, final long lots) {
        return Long.signum(lots) != Long.signum(position.size) && Math.abs(lots) <= Math.abs(position.size);
    }

    /** The conditions of MGN-7 on one side's margin. */
    private static boolean affords(final Position position, final long lots, final long price, final long fee) {
        final Unit unit = position.unit;
        final boolean onlyReduces = onlyReduces(position, lots);
        final long equity = unit.usableEquity();
        final long margin = unit.maintenance();
        final long draw = draw(position, lots, price, fee);
        if (draw > 0) {
            return draw <= position.cross.withdrawable();
        }
        final Runnable undo = position.save();
        position.settleFunding();
        position.fill(lots, price, fee);
        final long after = unit.usableEquity();
        final boolean keepsRatio = after >= 0
            && product(after, margin).compareTo(product(equity, unit.maintenance())) >= 0;
        final boolean isAllowed = onlyReduces && position.market.hasCrashRules && !position.market.isPriced()
            ? keepsRatio
            : coversPositions(unit, 0)
                || onlyReduces && (!position.market.hasSafeguards && !unit.isUnsafe() || keepsRatio);
        undo.run();
        return isAllowed;
    }
}
