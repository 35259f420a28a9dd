package io.everbook.outcome;

import io.everbook.api.EverbookException;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedDecoder;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.values.Values;

/**
 * Stores order statuses and client order ids, on the store's thread. An order that the current record accepted or
 * amended is cached and written once: when it closes, when another order replaces it in the cache, or when the record
 * ends. Closed orders are evicted by engine time and by count, so the content depends only on the records.
 */
final class OrderWriter {
    private static final short NO_SIDE = Side.NULL_VAL.value();

    private final StoreMap<LongValue, OrderValue> orders;
    private final OrderNames names;
    private final ClosedOrders ended;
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
        final Generation generation, final ClosedOrders ended, final long keptNs, final boolean fromGenesis) {
        this.orders = generation.orders();
        this.names = new OrderNames(generation.clientIds());
        this.ended = ended;
        this.keptNs = keptNs;
        this.fromGenesis = fromGenesis;
    }

    void accepted(final OrderAcceptedDecoder event) {
        release();
        activeId = event.orderId();
        OrderLifecycle.accepted(active, event);
        names.give(activeId, active);
    }

    void amended(final OrderAmendedDecoder event) {
        release();
        activeId = event.orderId();
        load(activeId, active, event.header(), event.instrument(), event.sideRaw(), event.clientOrderId());
        names.rename(activeId, active, event.clientOrderId());
        OrderLifecycle.amended(active, event);
    }

    /** Returns the order's {@link StoredOwner}. */
    int executed(final OrderExecutedDecoder event) {
        final OrderValue order = find(
            event.orderId(), event.header(), event.instrument(), event.sideRaw(), event.clientOrderId());
        OrderLifecycle.executed(order, event);
        save(event.orderId(), order);
        return order.session();
    }

    void triggered(final OrderTriggeredDecoder event) {
        final OrderValue order = find(
            event.orderId(), event.header(), event.instrument(), NO_SIDE, event.clientOrderId());
        OrderLifecycle.triggered(order, event);
        save(event.orderId(), order);
    }

    void displayed(final OrderDisplayedDecoder event) {
        final OrderValue order = kept(event.orderId());
        if (order != null) {
            OrderLifecycle.displayed(order, event);
            save(event.orderId(), order);
        }
    }

    /** Where an order is cancelled instead, an event of its own says so. */
    void prevented(final MatchPreventedDecoder event) {
        if (event.quantity() > 0) {
            final OrderValue order = find(
                event.orderId(), event.header(), event.instrument(), event.sideRaw(), event.clientOrderId());
            OrderLifecycle.prevented(order, event);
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

    void cancelled(final OrderCancelledDecoder event) {
        final OrderValue order = find(
            event.orderId(), event.header(), event.instrument(), event.sideRaw(), event.clientOrderId());
        OrderLifecycle.ended(order, event.header(), OutcomeStatus.CANCELLED, event.reasonRaw(),
            event.price(), event.quantity(), event.executedQuantity());
        save(event.orderId(), order);
    }

    void expired(final OrderExpiredDecoder event) {
        final OrderValue order = find(
            event.orderId(), event.header(), event.instrument(), event.sideRaw(), event.clientOrderId());
        OrderLifecycle.ended(order, event.header(), OutcomeStatus.EXPIRED, event.reasonRaw(),
            event.price(), event.quantity(), event.executedQuantity());
        save(event.orderId(), order);
    }

    void endOfRecord(final long timeNs) {
        release();
        while (!ended.isEmpty() && ended.oldestTimeNs() < timeNs - keptNs) {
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

    private OrderValue find(
        final long orderId,
        final EventHeaderDecoder header,
        final int instrument,
        final short side,
        final ClientOrderIdDecoder name) {
        if (orderId == activeId) {
            return active;
        }
        load(orderId, passive, header, instrument, side, name);
        return passive;
    }

    private void load(
        final long orderId,
        final OrderValue order,
        final EventHeaderDecoder header,
        final int instrument,
        final short side,
        final ClientOrderIdDecoder name) {
        key.setValue(orderId);
        if (!orders.get(key, order)) {
            requireBeforeFirstRecord(orderId, header.sequence());
            OrderLifecycle.begin(order, header, instrument, side, name);
            names.give(orderId, order);
        }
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
        if (ended.isFull()) {
            forgetOldest();
        }
        ended.add(orderId, order);
    }

    private void forgetOldest() {
        key.setValue(ended.oldestOrder());
        orders.remove(key);
        names.releaseOldest(ended);
        ended.removeOldest();
    }

    private void write(final long orderId, final OrderValue order) {
        key.setValue(orderId);
        orders.put(key, order);
    }
}
