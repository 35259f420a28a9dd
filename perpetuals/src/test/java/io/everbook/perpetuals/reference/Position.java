package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.big;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PositionCause;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** An account's position, margin settings and orders in one perpetual (POS-1). Sizes are in lots. */
final class Position {
    final Market market;
    final Unit cross;
    final List<Order> orders = new ArrayList<>();
    final OrderMargin orderMargin = new OrderMargin(this);
    Unit unit;
    long size;
    long cost;
    BigInteger checkpoint = BigInteger.ZERO;
    int leverage = 1;

    Position(final Market market, final Unit cross) {
        this.market = market;
        this.cross = cross;
        unit = cross;
    }

    MarginMode mode() {
        return unit == cross ? MarginMode.CROSS : MarginMode.ISOLATED;
    }

    boolean isEmpty() {
        return size == 0 && orders.isEmpty();
    }

    long value() {
        return market.value(market.mark, size);
    }

    /** POS-3. */
    long unrealised() {
        return value() - cost;
    }

    long entryPrice() {
        return size == 0 ? 0 : cost / market.value(1, size);
    }

    /** FND-4. */
    long owed() {
        return size == 0 || checkpoint.equals(market.funding.index) ? 0
            : ceil(market.funding.index.subtract(checkpoint).multiply(big(size)), MILLION);
    }

    long settleFunding() {
        final long owed = owed();
        unit.wallet -= owed;
        market.funding.pool += owed;
        checkpoint = market.funding.index;
        return owed;
    }

    /** Steps 2 to 4 of POS-2. Returns the realised profit. */
    long fill(final long lots, final long price, final long fee) {
        long opened = lots;
        long realised = 0;
        if (Long.signum(lots) * Long.signum(size) < 0) {
            final long closed = Long.signum(size) * Math.min(Math.abs(lots), Math.abs(size));
            final long released = ceil(product(cost, Math.abs(closed)), Math.abs(size));
            realised = market.value(price, closed) - released;
            cost -= released;
            size -= closed;
            opened += closed;
        }
        size += opened;
        cost += market.value(price, opened);
        unit.wallet += realised - fee;
        return realised;
    }

    /** ADL-5. */
    void gain(final long amount) {
        if (amount > 0 && market.hasSafeguards) {
            cross.possibleGain += amount;
            cross.certainGain += market.asset.isSuspendedByOutage() ? amount : 0;
        }
    }

    /** Moves the position to the cross unit, or to a new isolated one. */
    void mode(final MarginMode mode) {
        unit.positions.remove(this);
        unit = mode == MarginMode.CROSS ? cross : new Unit(cross.account, cross.asset);
        unit.positions.add(this);
    }

    /** Returns an action that takes back later fills. */
    Runnable save() {
        final long oldSize = size;
        final long oldCost = cost;
        final long oldWallet = unit.wallet;
        final long oldCross = cross.wallet;
        final long oldPool = market.funding.pool;
        final BigInteger oldCheckpoint = checkpoint;
        return () -> {
            size = oldSize;
            cost = oldCost;
            cross.wallet = oldCross;
            unit.wallet = oldWallet;
            market.funding.pool = oldPool;
            checkpoint = oldCheckpoint;
        };
    }

    /** The size in one direction if all orders of that side filled. */
    long reach(final int sign) {
        long lots = sign * size;
        for (final Order order : orders) {
            lots += order.counts() && order.sign == sign ? order.lots : 0;
        }
        return lots;
    }

    PerpetualEvent changed(
        final PositionCause cause, final long realised, final long tradeId, final long price, final long lots,
        final long fee) {
        return new PerpetualEvent.PositionChanged(unit.account, market.id, market.quantity(size), cost, realised,
            unit.wallet, cause, tradeId, price, market.quantity(lots), fee, mode(), entryPrice(), market.mark);
    }

    long maintenance() {
        return market.maintenance(size);
    }

    /** MGN-4. */
    long exposure() {
        return Math.max(exposure(1), exposure(-1));
    }

    long exposure(final int sign) {
        final long least = market.hasSafeguards && sign < 0 ? orderValueAtMark(sign) : 0;
        return Math.abs(value() + sign * Math.max(least, orderValue(sign)));
    }

    long orderValue(final int sign) {
        long sum = 0;
        for (final Order order : orders) {
            sum += order.counts() && order.sign == sign ? order.value() : 0;
        }
        return sum;
    }

    long orderValueAtMark(final int sign) {
        return market.value(market.mark, reach(sign) - sign * size);
    }

    long initialMargin() {
        return margin(exposure());
    }

    long positionMargin() {
        return margin(Math.abs(value()));
    }

    long margin(final long exposure) {
        return ceil(big(exposure), market.hasSafeguards ? Math.min(leverage, market.maxLeverage(exposure)) : leverage);
    }

    @Override
    public String toString() {
        return size + " lots of " + market.id + " for " + cost + " in account " + unit.account;
    }
}
