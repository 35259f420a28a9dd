package io.everbook.engine.trade;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.QuotePublisher;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.risk.Quote;
import io.everbook.engine.session.Session;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetMarketMakerProtectionDecoder;

/**
 * Cancels a market maker's quotes in an instrument when their executions exceed the limits of its window (MMP-1).
 */
public final class QuoteProtection {
    private final EngineState state;
    private final OrderSlab slab;
    private final OrderCloser closer;
    private final QuotePublisher publisher;
    private boolean holding;
    private final SetMarketMakerProtectionDecoder decoder = new SetMarketMakerProtectionDecoder();

    /** Creates the handler. */
    public QuoteProtection(final EngineState state, final OrderCloser closer, final QuotePublisher publisher) {
        this.state = state;
        this.slab = state.slab();
        this.closer = closer;
        this.publisher = publisher;
    }

    /** Sets how much a market maker may trade in an instrument within a window; 0: there is no limit. */
    public Reason set(final IncomingCommand command) {
        decoder.wrap(
            command.buffer(), command.bodyOffset(), SetMarketMakerProtectionDecoder.BLOCK_LENGTH, command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final long limit = decoder.quantityLimit();
        if (limit < 0 || decoder.windowNs() < (limit > 0 ? 1 : 0)) {
            return Reason.INVALID_FIELD;
        }
        state.quotes().of(command.session().slot(), instrument.slot()).protect(decoder.windowNs(), limit);
        publisher.protectionSet(command, decoder.windowNs(), limit);
        return Reason.NONE;
    }

    /** Counts a trade if the order is a quote. This may cancel the order. */
    void traded(final Instrument instrument, final int order, final long quantity) {
        if (slab.isAnyOf(order, OrderSlab.QUOTE)) {
            final Session session = state.ownerOf(order);
            final Quote quote = state.quotes().of(session.slot(), instrument.slot());
            if (quote.traded(state.timeNs(), quantity)) {
                publisher.triggered(session, instrument, quote.quantity(state.timeNs()));
                if (holding) {
                    state.work().task().protectedSessions().add(session.slot());
                } else {
                    cancel(quote, EndReason.MARKET_MAKER_PROTECTION);
                }
            }
        }
    }

    /** While set, a triggered protection is only noted in the task: an uncross cancels quotes after its last trade. */
    public void hold(final boolean isHolding) {
        holding = isHolding;
    }

    /** Cancels what is open of a quote, the bid first. */
    public void cancel(final Quote quote, final EndReason reason) {
        cancel(state.findOrder(quote.bid()), reason);
        cancel(state.findOrder(quote.offer()), reason);
    }

    private void cancel(final int order, final EndReason reason) {
        if (order != OrderSlab.NONE && slab.leaves(order) > 0 && !slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            closer.cancel(order, reason);
        }
    }
}
