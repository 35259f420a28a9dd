package io.everbook.engine.reference;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.List;

/**
 * A market maker's protection in one instrument: what its quotes traded lately, and whether that was too much (MMP-1).
 */
final class ReferenceProtection {
    private static final int BUCKETS = 16;

    final long quantityLimit;
    final boolean coversOrders;
    boolean triggered;
    private final long bucketNs;
    private final List<long[]> fills = new ArrayList<>();

    ReferenceProtection(final long windowNs, final long quantityLimit, final boolean coversOrders) {
        this.coversOrders = coversOrders;
        this.quantityLimit = quantityLimit;
        this.bucketNs = windowNs / BUCKETS + (windowNs % BUCKETS == 0 ? 0 : 1);
    }

    boolean covers(final ReferenceOrder order) {
        return order.quote || coversOrders && !order.isMarket() && !order.isParked()
            && order.timeInForce != TimeInForce.IOC && order.timeInForce != TimeInForce.FOK
            && !order.has(ReferenceOrder.REDUCE_ONLY);
    }

    static boolean rejects(final ReferenceOrder order) {
        final ReferenceProtection protection = order.session.protections.get(order.instrument.id);
        return protection != null && protection.triggered && protection.coversOrders && !order.pending
            && (order.type == OrderType.LIMIT || order.type == OrderType.PEGGED)
            && order.timeInForce != TimeInForce.IOC && order.timeInForce != TimeInForce.FOK
            && !order.has(ReferenceOrder.REDUCE_ONLY);
    }

    void reset() {
        triggered = false;
        fills.clear();
    }

    /** Adds a fill, and sums up the window with it. */
    long fill(final long timeNs, final long quantity) {
        fills.removeIf(fill -> Math.floorDiv(fill[0], bucketNs) <= Math.floorDiv(timeNs, bucketNs) - BUCKETS);
        fills.add(new long[] {timeNs, quantity});
        return fills.stream().mapToLong(fill -> fill[1]).reduce(0, Sums::plus);
    }
}
