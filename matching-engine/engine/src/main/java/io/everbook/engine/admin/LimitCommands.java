package io.everbook.engine.admin;

import io.everbook.api.SetBustWindow;
import io.everbook.api.internal.Feature;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Limits;
import io.everbook.protocol.RaiseLimitsDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetBustWindowDecoder;

/** Changes the engine's capacity limits (CAP-1, BST-2). */
public final class LimitCommands {
    private final EngineState state;
    private final AccessPublisher publisher;
    private final RaiseLimitsDecoder raise = new RaiseLimitsDecoder();
    private final SetBustWindowDecoder bustWindow = new SetBustWindowDecoder();

    public LimitCommands(final EngineState state, final AccessPublisher publisher) {
        this.state = state;
        this.publisher = publisher;
    }

    /** Raises all that the command names, or none. */
    public Reason raise(final IncomingCommand command) {
        raise.wrap(command.buffer(), command.bodyOffset(), RaiseLimitsDecoder.BLOCK_LENGTH, command.version());
        final Limits wanted = wanted(state.limits());
        if (!wanted.areValid() || !wanted.areAtLeast(state.limits())
            || !state.has(Feature.RETAIL_CUSTOMERS) && raise.maxAccounts() > Limits.MOST) {
            return Reason.INVALID_FIELD;
        }
        if (!wanted.equals(state.limits())) {
            state.raiseLimits(wanted);
        }
        publisher.accepted(command);
        return Reason.NONE;
    }

    /** Sets how many trades can be busted. */
    public Reason setBustWindow(final IncomingCommand command) {
        bustWindow.wrap(command.buffer(), command.bodyOffset(), SetBustWindowDecoder.BLOCK_LENGTH, command.version());
        if (bustWindow.trades() < 1 || bustWindow.trades() > SetBustWindow.MAX_TRADES) {
            return Reason.INVALID_FIELD;
        }
        state.ledger().trades().window(bustWindow.trades());
        publisher.accepted(command);
        return Reason.NONE;
    }

    private Limits wanted(final Limits now) {
        return new Limits(or(raise.maxOrders(), now.orders()), or(raise.maxParticipants(), now.participants()),
            or(raise.maxSessions(), now.sessions()), or(raise.maxConnections(), now.connections()),
            or(raise.maxInstruments(), now.instruments()), or(raise.maxAccounts(), now.accounts()));
    }

    private static int or(final int named, final int inForce) {
        return named == 0 ? inForce : named;
    }
}
