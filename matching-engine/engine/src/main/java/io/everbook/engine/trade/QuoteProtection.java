package io.everbook.engine.trade;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.QuotePublisher;
import io.everbook.engine.risk.Quote;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.work.LongQueue;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.ProtectMarketMakerDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetMarketMakerProtectionDecoder;
import io.everbook.protocol.TimeInForce;

import java.util.function.IntPredicate;

/**
 * Cancels a market maker's quotes (MMP-1) and limit orders (MMP-2) in an instrument when their executions reach the
 * limit of its window.
 */
public final class QuoteProtection {
    /** The limit with which ProtectMarketMaker only resets a protection. */
    public static final long RESET = -1;

    private final EngineState state;
    private final OrderSlab slab;
    private final OrderCloser closer;
    private final QuotePublisher publisher;
    private final AccessPublisher responses;
    private final IntPredicate covered = this::isCovered;
    private final ProtectMarketMakerDecoder terms = new ProtectMarketMakerDecoder();
    private final SetMarketMakerProtectionDecoder decoder = new SetMarketMakerProtectionDecoder();
    private boolean holding;

    public QuoteProtection(
        final EngineState state, final OrderCloser closer, final QuotePublisher publisher,
        final AccessPublisher responses) {
        this.state = state;
        this.slab = state.slab();
        this.closer = closer;
        this.publisher = publisher;
        this.responses = responses;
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
        if (!isValid(limit, decoder.windowNs())) {
            return Reason.INVALID_FIELD;
        }
        state.quotes().of(command.session().slot(), instrument.slot()).protect(decoder.windowNs(), limit, false);
        publisher.protectionSet(command, decoder.windowNs(), limit);
        return Reason.NONE;
    }

    /** Sets a protection that also covers limit orders, or resets any protection (MMP-2). */
    public Reason protect(final IncomingCommand command) {
        terms.wrap(command.buffer(), command.bodyOffset(), ProtectMarketMakerDecoder.BLOCK_LENGTH, command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final boolean resets = terms.quantityLimit() == RESET && terms.windowNs() == 0;
        if (!resets && !isValid(terms.quantityLimit(), terms.windowNs())) {
            return Reason.INVALID_FIELD;
        }
        final Session target =
            terms.targetSession() == 0 ? command.session() : state.sessions().find(terms.targetSession());
        final Quote quote = state.quotes().of(target.slot(), instrument.slot());
        if (resets) {
            quote.protect(quote.windowNs(), quote.quantityLimit(), quote.coversOrders());
        } else {
            quote.protect(terms.windowNs(), terms.quantityLimit(), true);
            instrument.expectProtectedOrders();
        }
        responses.accepted(command);
        return Reason.NONE;
    }

    private static boolean isValid(final long limit, final long windowNs) {
        return limit >= 0 && windowNs >= (limit > 0 ? 1 : 0);
    }

    /** Returns a session's protection if it covers limit orders, and otherwise null. */
    static Quote ofOrders(final EngineState state, final int session, final Instrument instrument) {
        final Quote quote =
            instrument.mayHaveProtectedOrders() ? state.quotes().find(session, instrument.slot()) : null;
        return quote != null && quote.coversOrders() ? quote : null;
    }

    /** Whether a triggered protection rejects a new order. */
    public static boolean rejects(
        final EngineState state, final Session session, final Instrument instrument, final OrderTerms order) {
        final Quote quote = ofOrders(state, session.slot(), instrument);
        return quote != null && quote.isTriggered() && order.type != OrderTerms.MARKET && !order.isStop()
            && mayRest(order.timeInForce) && !order.isReduceOnly();
    }

    /** The orders with which a market maker hedges or closes a position are not covered. */
    private boolean isCovered(final int order) {
        return !slab.isAnyOf(order, OrderSlab.MARKET | OrderSlab.PARKED) && mayRest(slab.timeInForce(order))
            && !state.orders().specials().has(order, SpecialTerms.REDUCES);
    }

    private static boolean mayRest(final int timeInForce) {
        return timeInForce != TimeInForce.IOC.value() && timeInForce != TimeInForce.FOK.value();
    }

    /**
     * Counts a trade if the order is protected. This may cancel a quote. Other orders stay until the taker's run has
     * ended, because a fill-or-kill order or the cost of a market order has counted on them.
     */
    void traded(final Instrument instrument, final int order, final long quantity) {
        final Quote quote = slab.isAnyOf(order, OrderSlab.QUOTE)
            ? state.quotes().of(slab.session(order), instrument.slot())
            : isCovered(order) ? ofOrders(state, slab.session(order), instrument) : null;
        if (quote != null && quote.traded(state.timeNs(), quantity)) {
            publisher.triggered(state.ownerOf(order), instrument, quote.quantity(state.timeNs()));
            if (holding || quote.coversOrders()) {
                state.work().task().protectedSessions().add(quote.session());
            } else {
                cancelQuotes(quote);
            }
        }
    }

    /** Cancels orders of the next protection that the current task has triggered. Returns false if there is none. */
    public boolean cancelNext(final Instrument instrument) {
        final LongQueue triggered = state.work().task().protectedSessions();
        if (triggered.isEmpty()) {
            return false;
        }
        state.budget().spend(1);
        final Quote quote = state.quotes().find((int) triggered.first(), instrument.slot());
        if (!quote.coversOrders()) {
            cancelQuotes(quote);
            triggered.take();
        } else if (closer.cancelWithinBudget(quote.session(), instrument, covered, EndReason.MARKET_MAKER_PROTECTION)) {
            triggered.take();
        }
        return true;
    }

    /** While set, a triggered protection is only noted in the task: an uncross cancels quotes after its last trade. */
    public void hold(final boolean isHolding) {
        holding = isHolding;
    }

    private void cancelQuotes(final Quote quote) {
        cancel(state.findOrder(quote.bid()));
        cancel(state.findOrder(quote.offer()));
    }

    private void cancel(final int order) {
        if (order != OrderSlab.NONE && slab.leaves(order) > 0 && !slab.isAnyOf(order, OrderSlab.WITHDRAWN)) {
            closer.cancel(order, EndReason.MARKET_MAKER_PROTECTION);
        }
    }
}
