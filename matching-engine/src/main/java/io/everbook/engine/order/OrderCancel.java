package io.everbook.engine.order;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

/**
 * Cancels single orders, which is permitted in every instrument state.
 */
public final class OrderCancel {
    private final OrderFinder finder;
    private final OrderCloser closer;

    /** Creates the handler. */
    public OrderCancel(final OrderFinder finder, final OrderCloser closer) {
        this.finder = finder;
        this.closer = closer;
    }

    /** Cancels the order that the command names, if that is the sender's own. */
    public Reason cancel(final IncomingCommand command) {
        final int order = finder.find(command);
        final Reason reason = finder.fault(command, order);
        if (reason == Reason.NONE) {
            closer.respond(order, EndReason.REQUESTED);
        }
        return reason;
    }
}
