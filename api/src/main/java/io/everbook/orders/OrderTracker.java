package io.everbook.orders;

import io.everbook.api.EventListener;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.Side;

/**
 * A listener that receives every event in the life of an order as an {@link OrderChange}, so that all readers of the
 * journal interpret these events alike. A subclass keeps its own storage. It is not thread-safe and does not allocate.
 *
 * @hidden
 */
@Internal
public abstract class OrderTracker implements EventListener {
    private final OrderChange change = new OrderChange();

    protected OrderTracker() {
    }

    /**
     * Called for each event that changes an order.
     *
     * @param change the change, which is valid only during the call.
     */
    protected abstract void onChange(OrderChange change);

    /**
     * Called for a prevented match that deducts no quantity. If an order is cancelled instead, a change follows.
     *
     * @param change the order's state, which is valid only during the call.
     */
    protected void onUnchanged(final OrderChange change) {
    }

    @Override
    public final void onOrderAccepted(final OrderAcceptedDecoder event) {
        change.begin(ExecType.NEW, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.state(event.side(), event.quantity(), event.quantity(), 0);
        change.commandNumber = event.commandNumber();
        change.price = event.price();
        change.accepted = event;
        onChange(change);
    }

    @Override
    public final void onOrderAmended(final OrderAmendedDecoder event) {
        change.begin(ExecType.AMENDED, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.state(event.side(), event.quantity(), event.leavesQuantity(), event.quantity() - event.leavesQuantity());
        change.commandNumber = event.commandNumber();
        change.price = event.price();
        change.losesPriority = event.priorityKept() == 0;
        onChange(change);
    }

    @Override
    public final void onOrderTriggered(final OrderTriggeredDecoder event) {
        change.begin(ExecType.TRIGGERED, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.state(Side.NULL_VAL, OrderChange.NONE, OrderChange.NONE, OrderChange.NONE);
        change.lastPrice = event.price();
        onChange(change);
    }

    @Override
    public final void onOrderExecuted(final OrderExecutedDecoder event) {
        change.begin(ExecType.TRADE, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.state(event.side(), event.executedQuantity() + event.leavesQuantity(), event.leavesQuantity(),
            event.executedQuantity());
        change.match(event.price(), event.quantity(), event.liquidityRaw());
        change.fill = event;
        onChange(change);
    }

    @Override
    public final void onMatchPrevented(final MatchPreventedDecoder event) {
        change.begin(ExecType.PREVENTED, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.state(event.side(), OrderChange.NONE, event.leavesQuantity(), OrderChange.NONE);
        change.match(event.price(), event.quantity(), event.liquidityRaw());
        if (event.quantity() > 0) {
            onChange(change);
        } else {
            onUnchanged(change);
        }
    }

    @Override
    public final void onOrderCancelled(final OrderCancelledDecoder event) {
        change.begin(ExecType.CANCELLED, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.end(event.side(), event.price(), event.quantity(), event.executedQuantity(), event.reasonRaw());
        change.commandNumber = event.commandNumber();
        onChange(change);
    }

    @Override
    public final void onOrderExpired(final OrderExpiredDecoder event) {
        change.begin(ExecType.EXPIRED, event.header(), event.orderId(), event.clientOrderId(), event.instrument());
        change.end(event.side(), event.price(), event.quantity(), event.executedQuantity(), event.reasonRaw());
        onChange(change);
    }
}
