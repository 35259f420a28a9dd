package io.everbook.testkit.verify.cascade;

import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.PolicyFailedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Collects the responses of a session, and the forced sales that the operator's session is told of. */
final class SessionProgress implements EventListener {
    private Reason rejection = Reason.NONE;
    private long sequence;
    private long lotsLiquidated;
    private boolean hasFault;

    long sequence() {
        return sequence;
    }

    long lotsLiquidated() {
        return lotsLiquidated;
    }

    /** Forgets a rejection with this reason, and returns whether there was one. */
    boolean clear(final Reason expected) {
        final boolean wasRejected = rejection == expected;
        rejection = wasRejected ? Reason.NONE : rejection;
        return wasRejected;
    }

    void requireSuccess() {
        if (hasFault) {
            throw new EverbookException("the extension failed after sequence " + sequence);
        }
        if (rejection != Reason.NONE) {
            throw new EverbookException("a command up to sequence " + sequence + " was rejected with " + rejection);
        }
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long decidedAt) {
        sequence = decidedAt;
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        rejection = event.reason();
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        rejection = event.reason();
    }

    @Override
    public void onPolicyFailed(final PolicyFailedDecoder event) {
        hasFault = true;
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        if (event.header().session() == CascadeMarket.OPERATOR && event.side() == Side.SELL) {
            lotsLiquidated += event.quantity();
        }
    }
}
