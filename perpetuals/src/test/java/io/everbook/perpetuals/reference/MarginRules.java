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
    /** The decision on an order, and the money that first moves to its isolated wallet. */
    record Admission(Reason reason, long topUp) {
    }

    private MarginRules() {
    }

    /** MGN-5, for an order that is not among the position's orders. The replaced one may be null. */
    static Admission admit(final Order order, final Order replaced) {
        final Position position = order.position;
        if (!order.counts() || replaced != null && replaced.counts()
            && order.lots <= replaced.lots && order.value() <= replaced.value()) {
            return new Admission(Reason.NONE, 0);
        }
        if (!position.market.isPriced()) {
            return new Admission(Reason.NO_REFERENCE, 0);
        }
        final long before = position.exposure();
        final List<Order> saved = List.copyOf(position.orders);
        position.orders.remove(replaced);
        position.orders.add(order);
        final Admission admission = judge(order, position.exposure() > before);
        position.orders.clear();
        position.orders.addAll(saved);
        return admission;
    }

    private static Admission judge(final Order order, final boolean raisesExposure) {
        final Position position = order.position;
        final Market market = position.market;
        if (position.reach(order.sign) > market.lots(market.settings.maxPosition())
            || raisesExposure && market.maxLeverage(position.exposure()) < position.leverage) {
            return new Admission(Reason.POSITION_LIMIT, 0);
        }
        final long openLoss = Math.max(0, order.sign * (order.value() - market.value(market.mark, order.lots)));
        final long fee = ceil(product(order.value(), order.takerRate), MILLION);
        final long shortfall = position.unit.initialMargin() + openLoss + fee - position.unit.equity();
        if (!raisesExposure || shortfall <= 0) {
            return new Admission(Reason.NONE, 0);
        }
        return position.mode() == MarginMode.ISOLATED && shortfall <= position.cross.withdrawable()
            ? new Admission(Reason.NONE, shortfall) : new Admission(Reason.INSUFFICIENT_BALANCE, 0);
    }

    /** MGN-7, and the limit of LIQ-4 on the fund's payment. */
    static Verdict judge(final Order taker, final Order maker, final long lots) {
        final Market market = taker.position.market;
        final long value = market.value(maker.price, lots);
        if (taker.tag != 0 && -LiquidationRules.toFund(taker.position, lots, maker.price) > market.fundCapacity()) {
            return Verdict.TAKER_UNFUNDED;
        }
        if (taker.position == maker.position) {
            return taker.tag != 0 ? Verdict.MAKER_UNFUNDED
                : !coversPositions(taker.position.unit, taker.fee(false, value) + maker.fee(true, value))
                    ? Verdict.TAKER_UNFUNDED : market.isPriced() ? Verdict.TRADE : Verdict.UNPRICED;
        }
        boolean enlarges = false;
        long rise = 0;
        for (final Order order : List.of(taker, maker)) {
            final Position position = order.position;
            final long change = order.sign * lots;
            if (!onlyReduces(position, change)
                && Math.abs(position.size + change) > market.lots(market.settings.maxPosition())) {
                return order == taker ? Verdict.TAKER_OVER_LIMIT : Verdict.MAKER_OVER_LIMIT;
            }
            if (order.tag == 0 && !affords(position, change, maker.price, order.fee(order == maker, value))) {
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

    /** MM can exceed PM in a tier that the position has drifted into, and F4 must hold there too. */
    private static boolean coversPositions(final Unit unit, final long fees) {
        return unit.equity() - fees >= Math.max(unit.sum(Position::positionMargin), unit.maintenance());
    }

    static boolean onlyReduces(final Position position, final long lots) {
        return Long.signum(lots) != Long.signum(position.size) && Math.abs(lots) <= Math.abs(position.size);
    }

    /** The conditions of MGN-7 on one side's margin. */
    private static boolean affords(final Position position, final long lots, final long price, final long fee) {
        final Unit unit = position.unit;
        final boolean onlyReduces = onlyReduces(position, lots);
        final long equity = unit.equity();
        final long margin = unit.maintenance();
        final Runnable undo = position.save();
        position.settleFunding();
        position.fill(lots, price, fee);
        final long after = unit.equity();
        final boolean isAllowed = !onlyReduces ? coversPositions(unit, 0) : !unit.isUnsafe()
            || after >= 0 && product(after, margin).compareTo(product(equity, unit.maintenance())) >= 0;
        undo.run();
        return isAllowed;
    }
}
