package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.InstrumentStates;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.QuotePublisher;
import io.everbook.engine.risk.Quote;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.QuoteDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Handles mass quotes (MMP-1). All entries are validated before anything changes. Each then replaces the session's
 * quote in its instrument, until market maker protection triggers.
 */
public final class QuoteEntry {
    private static final int MOST = 8;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private final EngineState state;
    private final EntryCheck check;
    private final OrderEntry entry;
    private final PreTradeRiskCheck riskCheck;
    private final OrderCloser closer;
    private final PendingCancels pending;
    private final Activations activations;
    private final EventPublisher orderEvents;
    private final QuotePublisher publisher;
    private final MassQuoteDecoder decoder = new MassQuoteDecoder();
    private final QuoteDecoder quote = new QuoteDecoder();
    private final OrderTerms terms = new OrderTerms();
    private final int[] named = new int[MOST];
    private int count;

    public QuoteEntry(
        final EngineState state,
        final EntryCheck check,
        final OrderEntry entry,
        final PreTradeRiskCheck riskCheck,
        final OrderCloser closer,
        final PendingCancels pending,
        final Activations activations,
        final EventPublisher orderEvents,
        final QuotePublisher publisher) {
        this.state = state;
        this.check = check;
        this.entry = entry;
        this.riskCheck = riskCheck;
        this.closer = closer;
        this.pending = pending;
        this.activations = activations;
        this.orderEvents = orderEvents;
        this.publisher = publisher;
    }

    /** Replaces the session's quotes in up to 8 instruments. */
    public Reason enter(final IncomingCommand command) {
        decoder.wrap(command.buffer(), command.bodyOffset(), MassQuoteDecoder.BLOCK_LENGTH, command.version());
        count = 0;
        while (count < MOST && read(command, count).instrument() != 0) {
            named[count++] = quote.instrument();
        }
        if (count == 0) {
            return Reason.INVALID_FIELD;
        }
        final Reason reason = fault(command);
        if (reason == Reason.NONE) {
            accept(command);
        }
        return reason;
    }

    private QuoteDecoder read(final IncomingCommand command, final int at) {
        return quote.wrap(command.buffer(), command.bodyOffset() + MassQuoteDecoder.quote1EncodingOffset()
            + at * QuoteDecoder.ENCODED_LENGTH);
    }

    private Reason fault(final IncomingCommand command) {
        int orders = 0;
        for (int i = 0; i < count; i++) {
            read(command, i);
            final Instrument instrument = state.instruments().find(quote.instrument());
            Reason reason = instrument == null
                ? Reason.UNKNOWN_INSTRUMENT
                : stateFault(command.session(), instrument);
            if (reason == Reason.NONE && i == 0) {
                reason = commandFault(command);
                read(command, 0);
            }
            if (reason == Reason.NONE && takeBid()) {
                orders++;
                reason = check.fault(command.session(), instrument, terms);
            }
            if (reason == Reason.NONE && takeOffer()) {
                orders++;
                reason = check.fault(command.session(), instrument, terms);
            }
            if (reason != Reason.NONE) {
                return reason;
            }
        }
        return orders == 0 || check.hasRoomFor(orders) ? Reason.NONE : Reason.TOO_MANY;
    }

    /** Neither pending work, the trading state nor market-maker protection prevents the cancellation of a quote. */
    private Reason stateFault(final Session session, final Instrument instrument) {
        final boolean cancels = !takeBid() && !takeOffer();
        if (state.work().blocks(instrument) && !(cancels && state.has(Feature.PENDING_CANCELS))) {
            return Reason.BUSY;
        }
        if (cancels) {
            return Reason.NONE;
        }
        if (!InstrumentStates.takes(instrument.state(), terms)) {
            return Reason.WRONG_STATE;
        }
        final Quote present = state.quotes().find(session.slot(), instrument.slot());
        return present != null && present.isTriggered() ? Reason.MARKET_MAKER_PROTECTION : Reason.NONE;
    }

    /** Runs the checks that apply to the whole command. */
    private Reason commandFault(final IncomingCommand command) {
        terms.account = decoder.account();
        final Reason reason = check.accountFault(command.session(), terms);
        if (reason != Reason.NONE) {
            return reason;
        }
        if (decoder.quoteId() == 0) {
            return Reason.MISSING_CLIENT_ORDER_ID;
        }
        for (int i = 0; i < count; i++) {
            read(command, i);
            if (!isConsistent() || isNamedBefore(i)) {
                return Reason.INVALID_COMBINATION;
            }
        }
        return Reason.NONE;
    }

    private boolean isConsistent() {
        final boolean bids = quote.bidQuantity() != 0;
        final boolean offers = quote.askQuantity() != 0;
        return (bids || quote.bidPrice() == 0)
            && (offers || quote.askPrice() == 0)
            && (!bids || !offers || quote.bidPrice() < quote.askPrice());
    }

    private boolean isNamedBefore(final int at) {
        for (int i = 0; i < at; i++) {
            if (named[i] == named[at]) {
                return true;
            }
        }
        return false;
    }

    private boolean takeBid() {
        terms.quote(decoder, quote.instrument(), BUY, quote.bidPrice(), quote.bidQuantity());
        return quote.bidQuantity() != 0;
    }

    private boolean takeOffer() {
        terms.quote(decoder, quote.instrument(), SELL, quote.askPrice(), quote.askQuantity());
        terms.ahead = quote.bidQuantity() == 0 ? 0 : 1;
        return quote.askQuantity() != 0;
    }

    private void accept(final IncomingCommand command) {
        int entered = 0;
        boolean goesOn = true;
        while (goesOn && entered < count) {
            read(command, entered++);
            goesOn = replace(command, state.instruments().find(quote.instrument()));
        }
        publisher.accepted(command, decoder.quoteId(), entered, count - entered);
    }

    /** Returns whether the protection lets more follow; one triggered before only has its quotes taken away. */
    private boolean replace(final IncomingCommand command, final Instrument instrument) {
        final Quote present = state.quotes().of(command.session().slot(), instrument.slot());
        final boolean triggeredBefore = present.isTriggered();
        cancel(present.bid());
        cancel(present.offer());
        if (takeBid()) {
            final int order = create(command, instrument);
            present.bid(state.orderId(order));
            run(instrument, order);
        }
        if (!present.isTriggered() && takeOffer()) {
            final int order = create(command, instrument);
            present.offer(state.orderId(order));
            run(instrument, order);
        }
        return triggeredBefore || !present.isTriggered();
    }

    private void cancel(final long orderId) {
        final int order = state.findOrder(orderId);
        if (order != OrderSlab.NONE && !state.slab().isAnyOf(order, OrderSlab.WITHDRAWN)
            && !pending.defers(order, EndReason.REPLACED)) {
            closer.cancel(order, EndReason.REPLACED);
        }
    }

    private int create(final IncomingCommand command, final Instrument instrument) {
        terms.nameHash = Orders.nameHash(command.session().slot(), terms.clientIdHigh, terms.clientIdLow);
        final int order = entry.create(command.session(), instrument, terms);
        orderEvents.accepted(command, instrument, order, terms, false);
        return order;
    }

    private void run(final Instrument instrument, final int order) {
        if (instrument.isFrozen()) {
            closer.cancel(order, EndReason.WORK_LIMIT);
        } else if (riskCheck.admits(instrument, order, OrderTerms.NONE)) {
            entry.begin(instrument, order);
            activations.finish(instrument);
        } else {
            closer.cancel(order, riskCheck.refusal(instrument));
        }
    }
}
