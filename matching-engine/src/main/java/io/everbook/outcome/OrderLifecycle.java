package io.everbook.outcome;

import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.TimeInForce;
import io.everbook.protocol.TradeBustedDecoder;

/**
 * Applies events to an order's stored status. This class is stateless.
 */
final class OrderLifecycle {
    private static final byte NO_REASON = (byte) EndReason.NULL_VAL.value();

    private OrderLifecycle() {
    }

    static void accepted(final OrderValue order, final OrderAcceptedDecoder event) {
        begin(order, event.header(), event.instrument(), event.sideRaw(), event.clientOrderId());
        order.session(StoredOwner.of(event));
        order.price(event.price());
        order.quantity(event.quantity());
        order.leaves(event.quantity());
        order.acceptedSequence(event.header().sequence());
        order.type((byte) event.orderTypeRaw());
        order.timeInForce((byte) event.timeInForceRaw());
        order.execInst((byte) event.execInst().getRaw());
        order.partial((byte) 0);
        touched(order, event.header(), OutcomeStatus.NEW);
    }

    /** Starts an order that has no earlier event in the journal. The caller sets the quantities from its event. */
    static void begin(
        final OrderValue order,
        final EventHeaderDecoder header,
        final int instrument,
        final short side,
        final ClientOrderIdDecoder name) {
        order.clientIdHigh(name.high());
        order.clientIdLow(name.low());
        order.session(header.session());
        order.instrument(instrument);
        order.side((byte) side);
        order.price(OrderAnswerDecoder.priceNullValue());
        order.quantity(0);
        order.leaves(0);
        order.executed(0);
        order.notionalHigh(0);
        order.notionalLow(0);
        order.acceptedSequence(0);
        order.type((byte) OrderType.NULL_VAL.value());
        order.timeInForce((byte) TimeInForce.NULL_VAL.value());
        order.execInst((byte) 0);
        order.endReason(NO_REASON);
        order.partial((byte) 1);
    }

    static void amended(final OrderValue order, final OrderAmendedDecoder event) {
        order.price(event.price());
        order.quantity(event.quantity());
        order.leaves(event.leavesQuantity());
        order.executed(event.quantity() - event.leavesQuantity());
        touched(order, event.header(), open(order));
    }

    /** An order that went live stays TRIGGERED until something of it trades. */
    private static OutcomeStatus open(final OrderValue order) {
        if (order.executed() > 0) {
            return OutcomeStatus.PARTIALLY_FILLED;
        }
        return order.status() == OutcomeStatus.TRIGGERED.value() ? OutcomeStatus.TRIGGERED : OutcomeStatus.NEW;
    }

    static void triggered(final OrderValue order, final OrderTriggeredDecoder event) {
        touched(order, event.header(), OutcomeStatus.TRIGGERED);
    }

    /** A market order that rests at its protection price has a limit from then on. */
    static void displayed(final OrderValue order, final OrderDisplayedDecoder event) {
        order.price(event.price());
        touched(order, event.header(), open(order));
    }

    static void prevented(final OrderValue order, final MatchPreventedDecoder event) {
        order.leaves(event.leavesQuantity());
        order.quantity(order.executed() + event.leavesQuantity());
        touched(order, event.header(), event.leavesQuantity() == 0 ? OutcomeStatus.PREVENTED : open(order));
    }

    static void corrected(final OrderValue order, final TradeBustedDecoder event) {
        Notional.add(order, event.correctedPrice() - event.price(), event.quantity());
    }

    static void executed(final OrderValue order, final OrderExecutedDecoder event) {
        order.executed(event.executedQuantity());
        order.leaves(event.leavesQuantity());
        order.quantity(event.executedQuantity() + event.leavesQuantity());
        Notional.add(order, event.price(), event.quantity());
        touched(order, event.header(),
            event.leavesQuantity() == 0 ? OutcomeStatus.FILLED : OutcomeStatus.PARTIALLY_FILLED);
    }

    static void ended(
        final OrderValue order,
        final EventHeaderDecoder header,
        final OutcomeStatus status,
        final short reason,
        final long price,
        final long endedQuantity,
        final long executedQuantity) {
        order.price(price);
        order.executed(executedQuantity);
        order.quantity(executedQuantity + endedQuantity);
        order.leaves(0);
        order.endReason((byte) reason);
        touched(order, header, status);
    }

    private static void touched(
        final OrderValue order, final EventHeaderDecoder header, final OutcomeStatus status) {
        order.status((byte) status.value());
        order.lastExecutionId(header.executionId());
        order.lastSequence(header.sequence());
        order.lastTimeNs(header.timeNs());
    }
}
