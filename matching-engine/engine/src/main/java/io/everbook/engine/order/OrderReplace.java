package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.Reason;

/**
 * Cancels an order and enters another in one command (REP-1). The new order is validated first, with the old order's
 * reserve counted as available, so a reject leaves the old order unchanged.
 */
public final class OrderReplace {
    private final EngineState state;
    private final OrderFinder finder;
    private final EntryCheck check;
    private final OrderEntry entry;
    private final OrderCloser closer;
    private final SpecialPublisher events;
    private final CancelReplaceDecoder decoder = new CancelReplaceDecoder();
    private final NewSpecialOrderDecoder order = new NewSpecialOrderDecoder();
    private final OrderTerms terms = new OrderTerms();

    public OrderReplace(
        final EngineState state,
        final OrderFinder finder,
        final EntryCheck check,
        final OrderEntry entry,
        final OrderCloser closer,
        final SpecialPublisher events) {
        this.state = state;
        this.finder = finder;
        this.check = check;
        this.entry = entry;
        this.closer = closer;
        this.events = events;
    }

    /** Cancels the old order and enters the new one atomically. With ALLOW_FAILURE, it may enter the new one alone. */
    public Reason replace(final IncomingCommand command) {
        decoder.wrap(command.buffer(), command.bodyOffset(), CancelReplaceDecoder.BLOCK_LENGTH, command.version());
        order.wrap(command.buffer(), command.bodyOffset(), NewSpecialOrderDecoder.BLOCK_LENGTH, command.version());
        terms.decode(order, state.has(Feature.POSITION_ORDERS));
        if (check.publishIfRepeat(command, terms)) {
            return Reason.DUPLICATE_CLIENT_ORDER_ID;
        }
        final int old = finder.find(command.session(), decoder.origOrderId(), decoder.origClientOrderId().high(),
            decoder.origClientOrderId().low());
        final Reason failure = finder.fault(command, old);
        terms.replaced = failure == Reason.NONE ? old : OrderSlab.NONE;
        final Instrument instrument = state.instruments().find(command.instrument());
        final Reason reason = instrument == null ? failure : fault(command.session(), instrument, failure);
        if (reason == Reason.NONE) {
            check.confirm(instrument);
            cancel(command, failure);
            entry.accept(command, instrument, terms);
        }
        return reason;
    }

    /** The old order is on the same side and cannot match the new one, so the result still holds after its cancel. */
    private Reason fault(final Session session, final Instrument instrument, final Reason failure) {
        if (failure != Reason.NONE && decoder.mode() == CancelReplaceMode.STOP_ON_FAILURE) {
            return failure;
        }
        return failure == Reason.NONE && state.slab().side(terms.replaced) != terms.side
            ? Reason.INVALID_COMBINATION : check.fault(session, instrument, terms);
    }

    private void cancel(final IncomingCommand command, final Reason failure) {
        if (failure == Reason.NONE) {
            closer.cancel(terms.replaced, EndReason.REPLACED);
        } else {
            events.cancelFailed(command, decoder, failure);
        }
    }
}
