package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Orders that may only reduce (RED-1): all of an instrument are held against their positions anew after everything.
 */
final class ReferencePositions {
    private final ReferenceParts parts;

    ReferencePositions(final ReferenceParts parts) {
        this.parts = parts;
    }

    static Reason reason(final ReferenceState state, final ReferenceOrder order) {
        final long atOnce = order.timeInForce == TimeInForce.FOK ? order.quantity : order.minQuantity;
        final long room = lots(order, reducible(order));
        return first(
            () -> when(!state.limits.positions(), Reason.WOULD_NOT_REDUCE),
            () -> when(order.instrument.orders().stream().filter(other -> other.account == order.account
                && other.has(ReferenceOrder.REDUCE_ONLY)).count() >= 100, Reason.TOO_MANY_OPEN_ORDERS),
            () -> when(!order.pending && !Kinds.isParked(order.type) && (room == 0 || room < atOnce),
                Reason.WOULD_NOT_REDUCE));
    }

    /** Every trade of such an order is held to its promise here, whatever the rules before were meant to achieve. */
    static void check(final ReferenceOrder order, final long quantity) {
        if (order.has(ReferenceOrder.REDUCE_ONLY) && quantity > reducible(order)) {
            throw new AssertionError("RED-1: " + order + " trades " + quantity + " of " + order.instrument.positions);
        }
    }

    static void hold(final ReferenceOrder order, final long quantity) {
        final BigInteger after = after(order, quantity);
        if (after.signum() != after(order, 0).signum()) {
            order.instrument.endedPositions.merge(order.account, 1, Integer::sum);
        }
        order.instrument.positions.put(order.account, Sums.capped(after));
    }

    static BigInteger after(final ReferenceOrder order, final long quantity) {
        return Sums.big(order.instrument.positions.getOrDefault(order.account, 0L))
            .add(Sums.big(order.isBuy() ? quantity : -quantity));
    }

    static boolean areOpen(final ReferenceState state, final ReferenceInstrument i) {
        return state.limits.positions() && i.positions.values().stream().anyMatch(position -> position != 0);
    }

    static long closable(final ReferenceOrder order) {
        return lots(order, reducible(order));
    }

    static long reducible(final ReferenceOrder order) {
        return Math.max(0, order.instrument.positions.getOrDefault(order.account, 0L) * (order.isBuy() ? -1 : 1));
    }

    private static long lots(final ReferenceOrder order, final long quantity) {
        return Math.max(0, quantity) / order.instrument.lotSize * order.instrument.lotSize;
    }

    void admit(final ReferenceOrder taker) {
        if (taker.has(ReferenceOrder.REDUCE_ONLY)) {
            cut(taker, reducible(taker));
        }
    }

    void trim(final ReferenceInstrument instrument) {
        if (parts.state.limits.positions()) {
            instrument.orders().stream().filter(order -> order.has(ReferenceOrder.REDUCE_ONLY))
                .map(order -> order.account).distinct().sorted().forEach(account -> trim(instrument, account));
        }
    }

    private void trim(final ReferenceInstrument instrument, final int account) {
        parts.ties.endWithPosition(instrument, account);
        trim(ReferenceAuction.ordersOf(instrument).stream().filter(order -> order.account == account).sorted(
            Comparator.comparing((ReferenceOrder order) -> order.side)
                .thenComparing(order -> order.isMarket() ? -Long.MAX_VALUE : order.price * (order.isBuy() ? -1 : 1))
                .thenComparing(order -> order.has(ReferenceOrder.REDUCE_ONLY))
                .thenComparing(order -> order.entryNumber)).toList());
    }

    private void trim(final List<ReferenceOrder> orders) {
        orders.stream().filter(order -> order.has(ReferenceOrder.REDUCE_ONLY)).forEach(order ->
            cut(order, reducible(order) - Sums.of(orders.subList(0, orders.indexOf(order)), sooner ->
                sooner.live && sooner.account == order.account && sooner.side == order.side ? sooner.leaves() : 0)));
    }

    private void cut(final ReferenceOrder order, final long room) {
        if (lots(order, room) == 0) {
            parts.endings.cancel(order, EndReason.WOULD_NOT_REDUCE);
        } else if (lots(order, room) < order.leaves()) {
            order.quantity = order.executed + lots(order, room);
            order.tip = Math.min(order.tip, order.leaves());
            parts.events.restated(order, true);
        }
    }
}
