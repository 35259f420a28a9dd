package io.everbook.engine.reference;

import io.everbook.protocol.OrderType;

import java.math.BigInteger;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * When a price elects a parked order (STP-1, TRL-1).
 */
final class Trigger {
    private static final BigInteger BASIS = BigInteger.valueOf(10_000);

    private Trigger() {
    }

    /** Whether a trade elects an order whose extreme it has moved already. */
    static boolean elects(final ReferenceOrder order, final long price, final boolean bySize) {
        return Kinds.TRAILING.contains(order.type)
            ? order.extreme != NULL && hasTurned(order, price, bySize) : fires(order, price);
    }

    /** A new trailing stop goes by the market before it. */
    static void begin(final ReferenceOrder order) {
        final long reference = order.instrument.reference();
        if (order.stopPrice == NULL || order.stopPrice == order.instrument.lastPrice) {
            order.extreme = order.instrument.lastPrice;
        }
        order.stopsLoss = reference != NULL && Long.compare(order.stopPrice, reference) == (order.isBuy() ? 1 : -1);
    }

    /** Of a stop that doesn't trail. */
    static boolean fires(final ReferenceOrder order, final long price) {
        final boolean rises = order.isBuy()
            == (order.type == OrderType.STOP || order.type == OrderType.STOP_LIMIT);
        return rises ? price >= order.stopPrice : price <= order.stopPrice;
    }

    private static boolean hasTurned(final ReferenceOrder order, final long price, final boolean bySize) {
        final long extreme = order.extreme;
        final BigInteger back = order.isBuy() ? Sums.big(price).subtract(Sums.big(extreme))
            : Sums.big(extreme).subtract(Sums.big(price));
        final BigInteger needed = Sums.big(extreme).multiply(Sums.big(order.trailing));
        return back.multiply(BASIS).compareTo(bySize ? needed.abs().max(BigInteger.ONE) : needed) >= 0;
    }

    /** What a trade at a price makes of an order's extreme; null where it doesn't follow, or not yet. */
    static long moved(final ReferenceOrder order, final long price) {
        if (!Kinds.TRAILING.contains(order.type)) {
            return NULL;
        }
        if (order.extreme != NULL) {
            return order.isBuy() ? Math.min(order.extreme, price) : Math.max(order.extreme, price);
        }
        final boolean begins = order.stopPrice == NULL
            || (order.isBuy() != order.stopsLoss ? price <= order.stopPrice : price >= order.stopPrice);
        return begins ? price : NULL;
    }

    /** How far a trade was from where it elected an order; what is nearest goes first. */
    static BigInteger distance(final ReferenceOrder order, final ReferenceTrade trade) {
        if (trade.previous() == NULL) {
            return BigInteger.ZERO;
        }
        final long from = Kinds.TRAILING.contains(order.type) ? trade.price() : order.stopPrice;
        return Sums.big(from).subtract(Sums.big(trade.previous())).abs();
    }
}
