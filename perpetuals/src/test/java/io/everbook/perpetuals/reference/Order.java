package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.product;

import io.everbook.api.StopTrigger;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import java.util.Comparator;
import java.util.Set;

/** An order in a perpetual. Sizes are in lots, and the sign is 1 for a buy and -1 for a sale. */
final class Order implements Cloneable {
    static final Comparator<Order> PRIORITY = Comparator.<Order>comparingLong(order -> -order.sign * order.price)
        .thenComparing(order -> order.peak == 0).thenComparingLong(order -> order.arrival);

    final Position position;
    final int sign;
    long id;
    long price;
    long lots;
    long executed;
    long peak = Long.MAX_VALUE;
    long shown;
    long arrival;
    long minLots;
    long stopPrice;
    long pegOffset;
    /** The value of a market order at the prices that it would meet. */
    long metValue;
    /** The worst price of the current run. */
    long bound;
    /** The number of matches that a trial has checked. */
    int matches;
    int tag;
    int makerRate;
    int takerRate;
    TimeInForce timeInForce = TimeInForce.GTC;
    StopTrigger trigger;
    /** What has triggered a reduce-only stop that has not rested with a limit (TPS-6), or null. */
    StopTrigger protects;
    PegPrice peg;
    boolean isMarket;
    boolean isReduceOnly;
    boolean isPending;
    boolean isLeg;
    /** Has been parked again, and need not be triggered by each price (TPS-7). */
    boolean waits;
    private long made;
    private long taken;

    Order(final Position position, final int sign, final long price, final long lots) {
        this.position = position;
        this.sign = sign;
        this.price = price;
        this.lots = lots;
        isMarket = price == 0;
        makerRate = position.market.makerRate;
        takerRate = position.market.takerRate;
    }

    Side side() {
        return sign > 0 ? Side.BUY : Side.SELL;
    }

    boolean isParked() {
        return isPending || trigger != null;
    }

    /** MGN-4. */
    boolean counts() {
        return !isReduceOnly && !isParked();
    }

    long value() {
        return price == 0 ? metValue : position.market.value(price, lots);
    }

    long available() {
        return peak == 0 ? lots : shown;
    }

    /** PRC-5. */
    boolean isDueOnMarkOrIndex() {
        return trigger == StopTrigger.MARK && sign * (position.market.mark - stopPrice) >= 0
            || trigger == StopTrigger.INDEX && sign * (position.market.index - stopPrice) >= 0;
    }

    int rate(final boolean isMaker) {
        return tag != 0 ? 0 : isMaker ? makerRate : takerRate;
    }

    /** FEE-1: a maker gets no rebate from a liquidation. */
    boolean allowsRebate() {
        return tag == 0 || !position.market.hasSafeguards;
    }

    /** FEE-1. */
    long fee(final boolean isMaker, final long value) {
        final long before = isMaker ? made : taken;
        return ceil(product(before + value, rate(isMaker)), MILLION) - ceil(product(before, rate(isMaker)), MILLION);
    }

    /** Returns the fee. */
    long fill(final boolean isMaker, final long filled, final long at) {
        final long value = position.market.value(at, filled);
        final long fee = fee(isMaker, value);
        made += isMaker ? value : 0;
        taken += isMaker ? 0 : value;
        lots -= filled;
        executed += filled;
        shown = isMaker ? Math.max(0, shown - filled) : Math.min(shown, lots);
        return fee;
    }

    /** Joins the back of the queue with a new peak. */
    void queueIn(final Set<Order> book) {
        book.remove(this);
        arrival = ++position.market.arrivals;
        protects = isMarket ? protects : null;
        shown = Math.min(peak, lots);
        if (lots > 0 && !isMarket) {
            book.add(this);
        }
    }

    Order copy() {
        try {
            return (Order) clone();
        } catch (final CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return side() + " " + lots + " at " + price + " " + timeInForce + (isReduceOnly ? " reduce-only" : "")
            + (minLots > 0 ? " minimum " + minLots : "") + (peak < Long.MAX_VALUE ? " peak " + peak : "")
            + (trigger != null ? " stop " + trigger + " " + stopPrice : "") + (peg != null ? " peg " + peg : "")
            + " beside " + position;
    }
}
