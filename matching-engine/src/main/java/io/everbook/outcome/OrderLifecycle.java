package io.everbook.outcome;

import io.everbook.orders.OrderChange;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.TimeInForce;
import io.everbook.protocol.TradeBustedDecoder;

/** Applies events to an order's stored status. This class is stateless. */
final class OrderLifecycle {
    private OrderLifecycle() {
    }

    /** Starts an order at its first event. Some terms are unknown if the journal no longer holds its acceptance. */
    static void begin(final OrderValue order, final OrderChange change) {
        final OrderAcceptedDecoder accepted = change.accepted();
        final boolean isPartial = accepted == null;
        order.clientIdHigh(change.clientOrderId().high());
        order.clientIdLow(change.clientOrderId().low());
        order.session(StoredOwner.of(change));
        order.instrument(change.instrument());
        order.side((byte) change.side().value());
        order.price(OrderAnswerDecoder.priceNullValue());
        order.leaves(0);
        order.executed(0);
        order.notionalHigh(0);
        order.notionalLow(0);
        order.acceptedSequence(isPartial ? 0 : change.header().sequence());
        order.type((byte) (isPartial ? OrderType.NULL_VAL.value() : accepted.orderTypeRaw()));
        order.timeInForce((byte) (isPartial ? TimeInForce.NULL_VAL.value() : accepted.timeInForceRaw()));
        order.execInst((byte) (isPartial ? 0 : accepted.execInst().getRaw()));
        order.status((byte) OutcomeStatus.NEW.value());
        order.partial((byte) (isPartial ? 1 : 0));
    }

    static void apply(final OrderValue order, final OrderChange change) {
        order.leaves(change.leavesOr(order.leaves()));
        order.executed(change.executedOr(order.executed()));
        order.quantity(change.quantityOr(order.executed() + order.leaves()));
        order.endReason((byte) change.endReasonRaw());
        switch (change.kind()) {
            case NEW, AMENDED, CANCELLED, EXPIRED -> order.price(change.price());
            case TRADE -> Notional.add(order, change.lastPrice(), change.lastQuantity());
            default -> {
            }
        }
        touched(order, change.header(), switch (change.kind()) {
            case TRIGGERED -> OutcomeStatus.TRIGGERED;
            case TRADE -> change.isClosing() ? OutcomeStatus.FILLED : open(order);
            case PREVENTED -> change.isClosing() ? OutcomeStatus.PREVENTED : open(order);
            case CANCELLED -> OutcomeStatus.CANCELLED;
            case EXPIRED -> OutcomeStatus.EXPIRED;
            default -> change.isParkedAgain() && order.executed() == 0 ? OutcomeStatus.NEW : open(order);
        });
    }

    /** An order that went live stays TRIGGERED until something of it trades. */
    private static OutcomeStatus open(final OrderValue order) {
        if (order.executed() > 0) {
            return OutcomeStatus.PARTIALLY_FILLED;
        }
        return order.status() == OutcomeStatus.TRIGGERED.value() ? OutcomeStatus.TRIGGERED : OutcomeStatus.NEW;
    }

    /** A market order that rests at its protection price has a limit from then on. */
    static void displayed(final OrderValue order, final OrderDisplayedDecoder event) {
        order.price(event.price());
        touched(order, event.header(), open(order));
    }

    static void corrected(final OrderValue order, final TradeBustedDecoder event) {
        Notional.add(order, event.correctedPrice() - event.price(), event.quantity());
    }

    private static void touched(
        final OrderValue order, final EventHeaderDecoder header, final OutcomeStatus status) {
        order.status((byte) status.value());
        order.lastExecutionId(header.executionId());
        order.lastSequence(header.sequence());
        order.lastTimeNs(header.timeNs());
    }
}
