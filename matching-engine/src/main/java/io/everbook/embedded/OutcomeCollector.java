package io.everbook.embedded;

import io.everbook.api.CommandOutcome;
import io.everbook.api.EventListener;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.Reason;

import java.math.BigInteger;
import java.util.UUID;

/**
 * Builds a command's outcome from its session's events. It receives the events of one record between two calls of
 * {@link #take}, on the exchange's thread.
 */
final class OutcomeCollector implements EventListener {
    private static final UUID NO_ID = new UUID(0, 0);

    private long commandNumber;
    private long sequence;
    private Reason reason = Reason.NULL_VAL;
    private long orderId;
    private UUID clientOrderId = NO_ID;
    private long executed;
    private BigInteger notional = BigInteger.ZERO;
    private long ended;
    private long leaves;

    /** Takes the outcome out, and begins again. */
    CommandOutcome take() {
        final CommandOutcome outcome = new CommandOutcome(
            commandNumber, sequence, reason, orderId, clientOrderId, executed, notional, ended, leaves);
        reason = Reason.NULL_VAL;
        orderId = 0;
        clientOrderId = NO_ID;
        executed = 0;
        notional = BigInteger.ZERO;
        ended = 0;
        leaves = 0;
        return outcome;
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        this.commandNumber = commandNumber;
        this.reason = reason;
        this.sequence = sequence;
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        onCommandDecided(event.commandNumber(), event.reason(), event.header().sequence());
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        order(event.orderId(), event.clientOrderId());
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        if (event.header().flags().terminal()) {
            order(event.orderId(), event.clientOrderId());
            leaves = event.quantity();
        }
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        if (event.header().flags().terminal()) {
            order(event.orderId(), event.clientOrderId());
            leaves = event.leavesQuantity();
        } else {
            end(event.orderId(), leaves - event.leavesQuantity(), event.leavesQuantity());
        }
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        if (event.header().flags().terminal()) {
            order(event.orderId(), event.clientOrderId());
        }
        end(event.orderId(), event.quantity(), 0);
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        end(event.orderId(), event.quantity(), 0);
    }

    @Override
    public void onMatchPrevented(final MatchPreventedDecoder event) {
        end(event.orderId(), event.quantity(), event.leavesQuantity());
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        if (event.orderId() == orderId) {
            executed += event.quantity();
            notional = notional.add(BigInteger.valueOf(event.price()).multiply(BigInteger.valueOf(event.quantity())));
            leaves = event.leavesQuantity();
        }
    }

    private void order(final long id, final ClientOrderIdDecoder clientId) {
        orderId = id;
        clientOrderId = new UUID(clientId.high(), clientId.low());
    }

    private void end(final long id, final long quantity, final long left) {
        if (id == orderId) {
            ended += quantity;
            leaves = left;
        }
    }
}
