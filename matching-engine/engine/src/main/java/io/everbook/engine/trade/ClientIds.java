package io.everbook.engine.trade;

import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.session.ClientIdWindow;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetClientIdWindowDecoder;

/**
 * Remembers the client order ids of closed orders for sessions that have an id window, and responds to a repeated order
 * with the result of the original (ID-3). Quotes are excluded.
 */
public final class ClientIds {
    private final EngineState state;
    private final OrderSlab slab;
    private final Sessions sessions;
    private final SpecialPublisher events;
    private final AccessPublisher responses;
    private final SetClientIdWindowDecoder decoder = new SetClientIdWindowDecoder();

    public ClientIds(final EngineState state, final SpecialPublisher events, final AccessPublisher responses) {
        this.state = state;
        this.slab = state.slab();
        this.sessions = state.sessions();
        this.events = events;
        this.responses = responses;
    }

    /** Sets the size of the sender's window. */
    public Reason setWindow(final IncomingCommand command) {
        decoder.wrap(command.buffer(), command.bodyOffset(), SetClientIdWindowDecoder.BLOCK_LENGTH, command.version());
        if (decoder.orders() < 0 || decoder.orders() > ClientIdWindow.MOST) {
            return Reason.INVALID_FIELD;
        }
        sessions.keepClientIds(command.session(), decoder.orders());
        responses.accepted(command);
        return Reason.NONE;
    }

    /** Keeps a released client order id in the window. There is no end reason if the order filled or got a new id. */
    public void keep(final int order, final EndReason reason) {
        if (sessions.keepClientIds()) {
            keep(state.ownerOf(order).clientIds(), order, reason);
        }
    }

    private void keep(final ClientIdWindow window, final int order, final EndReason reason) {
        if (window != null && !slab.isAnyOf(order, OrderSlab.QUOTE)) {
            final long row = window.add(slab.clientIdHigh(order), slab.clientIdLow(order));
            window.set(row, ClientIdWindow.ORDER_ID, state.orderId(order));
            window.set(row, ClientIdWindow.INSTRUMENT, state.instrumentOf(order).id());
            window.set(row, ClientIdWindow.EXECUTED, slab.executed(order));
            window.set(row, ClientIdWindow.END_REASON, reason.value());
        }
    }

    /**
     * Checks whether a new order is a retry, and if so publishes the first order's state. This precedes all other
     * checks, because a reject for a market that has since closed would imply that the order never traded.
     */
    public boolean publishIfRepeat(final IncomingCommand command, final OrderTerms terms) {
        return command.session().keepsClientIds() && (publishIfClosed(command, terms) || publishIfLive(
            command, terms, state.orders().find(command.session().slot(), terms.clientIdHigh, terms.clientIdLow)));
    }

    private boolean publishIfClosed(final IncomingCommand command, final OrderTerms terms) {
        final ClientIdWindow window = command.session().clientIds();
        final long named = window.find(terms.clientIdHigh, terms.clientIdLow);
        if (named == ClientIdWindow.NONE) {
            return false;
        }
        command.orderId(window.get(named, ClientIdWindow.ORDER_ID));
        if (!publishIfLive(command, terms, state.findOrder(command.orderId()))) {
            final long row = window.newestOfOrder(named);
            events.repeated(command, terms, (int) window.get(row, ClientIdWindow.INSTRUMENT),
                window.get(row, ClientIdWindow.EXECUTED), 0,
                EndReason.get((short) window.get(row, ClientIdWindow.END_REASON)));
        }
        return true;
    }

    private boolean publishIfLive(final IncomingCommand command, final OrderTerms terms, final int order) {
        if (order == OrderSlab.NONE) {
            return false;
        }
        command.orderId(state.orderId(order));
        events.repeated(command, terms, state.instrumentOf(order).id(), slab.executed(order), slab.leaves(order),
            EndReason.NULL_VAL);
        return true;
    }
}
