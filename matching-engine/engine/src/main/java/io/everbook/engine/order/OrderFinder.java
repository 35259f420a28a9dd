package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderLists;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.Reason;

/**
 * Finds the order that a command refers to: by exchange order id or, if that is 0, by the session's client order id. An
 * order that a bulk cancellation has removed is not found, even if its event is still pending (SEQ-5).
 */
public final class OrderFinder {
    private final EngineState state;
    private final OrderLists lists;

    /** Finds among the live orders of that state. */
    public OrderFinder(final EngineState state) {
        this.state = state;
        lists = new OrderLists(state.orders());
    }

    int find(final IncomingCommand command) {
        final long orderId = command.namedOrderId();
        return orderId != 0 ? unlessWithdrawn(state.findOrder(orderId))
            : find(command.session(), 0, command.namedClientIdHigh(), command.namedClientIdLow());
    }

    int find(final Session session, final long orderId, final long high, final long low) {
        return unlessWithdrawn(
            orderId != 0 ? state.findOrder(orderId) : state.orders().find(session.slot(), high, low));
    }

    private int unlessWithdrawn(final int order) {
        return order == OrderSlab.NONE || state.slab().isAnyOf(order, OrderSlab.WITHDRAWN) ? OrderSlab.NONE : order;
    }

    Reason fault(final IncomingCommand command, final int order) {
        final Instrument instrument = order == OrderSlab.NONE ? null : state.instrumentOf(order);
        if (instrument == null || instrument.id() != command.instrument()) {
            return state.instruments().find(command.instrument()) == null
                ? Reason.UNKNOWN_INSTRUMENT
                : Reason.UNKNOWN_ORDER;
        }
        if (state.slab().session(order) != command.session().slot()) {
            return Reason.NOT_OWNER;
        }
        return state.work().blocks(instrument) && !mayPass(command, order) ? Reason.BUSY : Reason.NONE;
    }

    /** A cancel passes pending work (WRK-2). Before logic version 8, it did only if the work could not need it. */
    private boolean mayPass(final IncomingCommand command, final int order) {
        final boolean isInList = state.slab().isAnyOf(order, OrderSlab.SPECIAL) && lists.isInList(order);
        return command.templateId() == CancelOrderDecoder.TEMPLATE_ID && (state.has(Feature.PENDING_CANCELS)
            || !state.work().isFrozen(order) && !(isInList && state.work().isBehind()));
    }
}
