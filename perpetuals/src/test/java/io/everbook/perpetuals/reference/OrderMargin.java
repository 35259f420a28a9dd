package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Exact.big;
import static io.everbook.perpetuals.reference.Exact.ceil;
import static io.everbook.perpetuals.reference.Exact.product;

/** The part of an isolated wallet that is to return to the cross unit (MGN-9). */
final class OrderMargin {
    long amount;
    /** Whether the command of this record has ended or amended an order. */
    boolean isDue;
    private final Position position;
    private long feeRate;

    OrderMargin(final Position position) {
        this.position = position;
    }

    /** The order has been admitted and funded, and has not joined the position's orders yet. */
    void onOrder(final Order order, final long drawn) {
        if (applies()) {
            final long fee = ceil(product(order.value(), order.takerRate), MILLION);
            feeRate = Math.max(fee > 0 ? ceil(product(fee, MILLION), order.value()) : 0,
                position.orders.stream().anyMatch(other -> other.counts() && other.price != 0) ? feeRate : 0);
            amount = Math.max(0, Math.min(amount + drawn, position.unit.wallet));
        }
    }

    /** The position had a size and a wallet before a customer's fill. */
    void onFill(final long size, final long wallet, final long price) {
        final Market market = position.market;
        final boolean keepsSide = Long.signum(size) == Long.signum(position.size);
        final long kept = keepsSide ? Math.min(Math.abs(size), Math.abs(position.size)) : 0;
        final long opened = Math.abs(position.size) - kept;
        if (applies() && kept < Math.abs(size)) {
            amount = Math.max(0,
                position.unit.wallet - ceil(product(Math.max(0, wallet - amount), kept), Math.abs(size)));
        }
        if (opened > 0) {
            final long value = market.value(Math.max(price, market.mark), opened);
            amount -= ceil(big(value), position.leverage) + ceil(product(value, feeRate), MILLION)
                + market.value(Math.max(0, Long.signum(position.size) * (price - market.mark)), opened);
            amount = Math.max(0, Math.min(amount, position.unit.equity() - position.positionMargin()));
        }
    }

    /** The record's due work may have emptied the position, which the command can use again. */
    void beginCommand() {
        isDue = false;
        forgetIfUnused();
    }

    void forgetIfUnused() {
        if (position.unit == position.cross || position.isEmpty() && position.unit.wallet <= 0) {
            amount = 0;
            feeRate = 0;
        }
    }

    @Override
    public String toString() {
        return amount + " at a fee rate of " + feeRate + ", " + releasable() + " free, with " + position.orders;
    }

    long releasable() {
        final Unit unit = position.unit;
        final long cash = unit.wallet - position.owed();
        final long largest = Math.max(position.orderValue(1), position.orderValue(-1));
        long spare = Math.min(cash, unit.equity() - unit.maintenance());
        if (largest > 0) {
            spare = Math.min(cash, unit.equity()) - unit.initialMargin() - ceil(product(largest, feeRate), MILLION)
                - Math.max(0, Math.max(loss(1), loss(-1)));
        }
        return position.market.isPriced() ? Math.max(0, Math.min(amount, spare)) : 0;
    }

    private long loss(final int sign) {
        return sign * (position.orderValue(sign) - position.orderValueAtMark(sign));
    }

    private boolean applies() {
        return position.market.hasSafeguards && position.unit != position.cross;
    }
}
