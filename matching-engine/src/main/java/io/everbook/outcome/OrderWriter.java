package io.everbook.outcome;

import io.everbook.api.EverbookException;
import io.everbook.orders.OrderChange;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.TradeBustedDecoder;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.values.Values;

/**
 * Stores order statuses and client order ids, on the store's thread. An order that the current record accepted or
 * amended is cached and written once: when it closes, when another order replaces it in the cache, or when the record
 * ends. Closed orders are evicted by engine time and by count, so the content depends only on the records.
 */
final class OrderWriter {
    private final StoreMap<LongValue, OrderValue> orders;
    private final OrderNames names;
    private final ClosedOrders closed;
    private final long keptNs;
    private final boolean fromGenesis;
    private final LongValue key = Values.newHeapInstance(LongValue.class);
    private final OrderValue passive = Values.newHeapInstance(OrderValue.class);
    private final OrderValue active = Values.newHeapInstance(OrderValue.class);
    private long activeId;

    /**
     * Creates it.
     *
     * @param fromGenesis whether the journal holds its first record, and so every order's acceptance.
     */
    OrderWriter(
        final Generation generation, final ClosedOrders closed, final long keptNs, final boolean fromGenesis) {
        this.orders = generation.orders();
        this.names = new OrderNames(generation.clientIds());
        this.closed = closed;
        this.keptNs = keptNs;
        this.fromGenesis = fromGenesis;
    }

    /** Returns the order's {@link StoredOwner}. */
    int apply(final OrderChange change) {
        final long orderId = change.orderId();
        final OrderValue order = switch (change.kind()) {
            case NEW -> begin(activate(orderId), change);
            case AMENDED -> load(activate(orderId), change);
            default -> orderId == activeId ? active : load(passive, change);
        };
        OrderLifecycle.apply(order, change);
        if (change.kind() == ExecType.AMENDED) {
            names.rename(orderId, order, change.clientOrderId());
        } else if (change.kind() != ExecType.NEW) {
            save(orderId, order);
        }
        return order.session();
    }

    void displayed(final OrderDisplayedDecoder event) {
        final OrderValue order = kept(event.orderId());
        if (order != null) {
            OrderLifecycle.displayed(order, event);
            save(event.orderId(), order);
        }
    }

    /** A correction changes what the order traded for, even after its end, as long as it is kept. */
    void busted(final TradeBustedDecoder event) {
        final OrderValue order = kept(event.orderId());
        if (order != null && event.correctedPrice() != TradeBustedDecoder.correctedPriceNullValue()) {
            OrderLifecycle.corrected(order, event);
            write(event.orderId(), order);
        }
    }

    void endOfRecord(final long timeNs) {
        release();
        while (!closed.isEmpty() && closed.oldestTimeNs() < timeNs - keptNs) {
            forgetOldest();
        }
    }

    /** Writes the current order, before another one is loaded. */
    private void release() {
        if (activeId != 0) {
            write(activeId, active);
            activeId = 0;
        }
    }

    /** The order as it is kept, or null. */
    private OrderValue kept(final long orderId) {
        if (orderId == activeId) {
            return active;
        }
        key.setValue(orderId);
        return orders.get(key, passive) ? passive : null;
    }

    private OrderValue activate(final long orderId) {
        release();
        activeId = orderId;
        return active;
    }

    private OrderValue begin(final OrderValue order, final OrderChange change) {
        OrderLifecycle.begin(order, change);
        names.give(change.orderId(), order);
        return order;
    }

    private OrderValue load(final OrderValue order, final OrderChange change) {
        key.setValue(change.orderId());
        if (orders.get(key, order)) {
            return order;
        }
        requireBeforeFirstRecord(change.orderId(), change.header().sequence());
        return begin(order, change);
    }

    private void requireBeforeFirstRecord(final long orderId, final long sequence) {
        if (fromGenesis) {
            throw new EverbookException("the record of sequence " + sequence + " refers to order " + orderId
                + ", which the store does not hold, although it has applied every record from the first");
        }
    }

    private void save(final long orderId, final OrderValue order) {
        if (order.leaves() == 0) {
            write(orderId, order);
            keepPastEnd(orderId, order);
        } else if (order != active) {
            write(orderId, order);
        }
    }

    private void keepPastEnd(final long orderId, final OrderValue order) {
        if (orderId == activeId) {
            activeId = 0;
        }
        if (closed.isFull()) {
            forgetOldest();
        }
        closed.add(orderId, order);
    }

    private void forgetOldest() {
        key.setValue(closed.oldestOrder());
        orders.remove(key);
        names.releaseOldest(closed);
        closed.removeOldest();
    }

    private void write(final long orderId, final OrderValue order) {
        key.setValue(orderId);
        orders.put(key, order);
    }
}
