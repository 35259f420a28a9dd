package io.everbook.orders;

import io.everbook.api.CommandOutcome;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.Reason;

import java.math.BigInteger;
import java.util.UUID;

/**
 * Builds a command's outcome from its session's events. It receives the events of one record between two calls of
 * {@link #take}, on one thread.
 *
 * @hidden
 */
@Internal
public final class OutcomeCollector extends OrderTracker {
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
    private boolean isClosed;

    public OutcomeCollector() {
    }

    /** {@return the outcome so far, after which the collector begins again} */
    public CommandOutcome take() {
        final CommandOutcome outcome = new CommandOutcome(
            commandNumber, sequence, reason, orderId, clientOrderId, executed, notional, ended, leaves);
        reason = Reason.NULL_VAL;
        orderId = 0;
        clientOrderId = NO_ID;
        executed = 0;
        notional = BigInteger.ZERO;
        ended = 0;
        leaves = 0;
        isClosed = false;
        return outcome;
    }

    /** {@return whether the command's order has filled, expired or been cancelled, so that the outcome is final} */
    public boolean isClosed() {
        return isClosed;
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
    protected void onChange(final OrderChange change) {
        final boolean isResponse = change.header().flags().terminal();
        if (isResponse) {
            order(change.orderId(), change.clientOrderId());
        } else if (change.orderId() != orderId) {
            return;
        }
        if (change.kind() == ExecType.TRADE) {
            executed += change.lastQuantity();
            notional = notional.add(
                BigInteger.valueOf(change.lastPrice()).multiply(BigInteger.valueOf(change.lastQuantity())));
        } else if (change.kind() == ExecType.AMENDED && !isResponse) {
            ended += leaves - change.leavesOr(leaves);
        } else {
            ended += change.lastQuantity();
        }
        leaves = change.leavesOr(leaves);
        isClosed = change.kind() == ExecType.CANCELLED || change.kind() == ExecType.EXPIRED
            || change.kind() == ExecType.TRADE && leaves == 0;
    }

    private void order(final long id, final ClientOrderIdDecoder clientId) {
        orderId = id;
        clientOrderId = new UUID(clientId.high(), clientId.low());
    }
}
