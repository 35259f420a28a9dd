package io.everbook.engine.order;

import io.everbook.api.internal.NotInlined;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

/** Cancels single orders, which is permitted in every instrument state. */
public final class OrderCancel {
    private final EngineState state;
    private final OrderFinder finder;
    private final OrderCloser closer;
    private final PendingCancels pending;
    private final AccessPublisher responses;

    public OrderCancel(
        final EngineState state,
        final OrderFinder finder,
        final OrderCloser closer,
        final PendingCancels pending,
        final AccessPublisher responses) {
        this.state = state;
        this.finder = finder;
        this.closer = closer;
        this.pending = pending;
        this.responses = responses;
    }

    /** Cancels the order that the command names, if that is the sender's own. The cancel may be pending. */
    @NotInlined
    public Reason cancel(final IncomingCommand command) {
        final int order = finder.find(command);
        final Reason reason = finder.fault(command, order);
        if (reason != Reason.NONE) {
            return reason;
        }
        if (pending.defers(order, EndReason.REQUESTED)) {
            command.orderId(state.orderId(order));
            responses.accepted(command);
        } else {
            closer.respond(order, EndReason.REQUESTED);
        }
        return Reason.NONE;
    }
}
