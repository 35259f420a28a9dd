package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.PeggedOrders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.InstrumentStates;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.match.Matcher;
import io.everbook.engine.risk.Quote;
import io.everbook.engine.session.DiskShortage;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.ClientIds;
import io.everbook.engine.trade.ClosingOnly;
import io.everbook.engine.trade.QuoteProtection;
import io.everbook.engine.trade.ReduceOnlyOrders;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;

/**
 * Validates a new order in the order of SEQ-2, and fills in prices that depend on the book (PEG-1, PST-1). It changes
 * nothing else.
 */
public final class EntryCheck {
    private static final long NONE = OrderTerms.NONE;

    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final Matcher matcher;
    private final PreTradeRiskCheck riskCheck;
    private final SizeCheck sizes;
    private final CountCheck counts;
    private final ClosingOnly closing;
    private final ReduceOnlyOrders reductions;
    private final ClientIds clientIds;
    private final PegPrices pegs;
    private final DiskShortage disks;
    private final boolean riskChecked;

    /** Creates the check. It uses the matcher only to test whether an order would trade. */
    public EntryCheck(
        final EngineState state,
        final Matcher matcher,
        final PreTradeRiskCheck riskCheck,
        final ReduceOnlyOrders reductions,
        final ClientIds clientIds) {
        this.state = state;
        this.orders = state.orders();
        this.slab = orders.slab();
        this.matcher = matcher;
        this.riskCheck = riskCheck;
        this.sizes = new SizeCheck(state, riskCheck.amounts());
        this.counts = new CountCheck(state);
        this.closing = new ClosingOnly(state);
        this.reductions = reductions;
        this.clientIds = clientIds;
        this.pegs = new PegPrices(orders);
        this.disks = state.siteVersions().disks();
        this.riskChecked = state.ledger().policy() != null;
    }

    boolean publishIfRepeat(final IncomingCommand command, final OrderTerms terms) {
        return clientIds.publishIfRepeat(command, terms);
    }

    void confirm(final Instrument instrument) {
        riskCheck.confirm(instrument);
    }

    boolean hasRoomFor(final int count) {
        return slab.hasRoomFor(count + state.extensions().spareOrders());
    }

    /** Starts tracking the order that has just passed {@link #fault}, and reserves its funds. */
    void reserve(final Instrument instrument, final int order, final OrderTerms terms) {
        riskCheck.reserve(order, !terms.isSpecial() && terms.price > 0 && !instrument.isCleared());
    }

    Reason fault(final Session session, final Instrument instrument, final OrderTerms terms) {
        Reason reason = stateFault(instrument, terms);
        if (reason == Reason.NONE) {
            reason = termsFault(session, instrument, terms);
        }
        return reason == Reason.NONE ? bookFault(instrument, terms) : reason;
    }

    /**
     * Checks an extension's order for an account that is known, without the throttle. The clearing extension cannot be
     * asked during its own call.
     */
    Reason requestFault(
        final Session session, final Instrument instrument, final OrderTerms terms, final boolean isInCall) {
        Reason reason = stateFault(instrument, terms);
        if (reason == Reason.NONE) {
            reason = state.accounts().isEnabled(terms.accountKey)
                ? fieldsFault(session, instrument, terms) : Reason.ACCOUNT_DISABLED;
        }
        if (reason == Reason.NONE) {
            reason = bookFault(instrument, terms);
        }
        return reason == Reason.NONE && (instrument.isCleared() ? !isInCall : riskChecked)
            ? riskFault(session, instrument, terms) : reason;
    }

    private Reason stateFault(final Instrument instrument, final OrderTerms terms) {
        terms.waits = false;
        if (state.work().blocks(instrument)) {
            return Reason.BUSY;
        }
        if (!InstrumentStates.takes(instrument.state(), terms)) {
            return Reason.WRONG_STATE;
        }
        return disks.refusesOrders() ? Reason.NO_SPACE : Reason.NONE;
    }

    /** Checks a pending leg, omitting the checks that depend on the trading state and the opposite side. */
    Reason pendingFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        terms.waits = true;
        return instrument.isMatching() || instrument.isCollecting()
            ? termsFault(session, instrument, terms)
            : Reason.WRONG_STATE;
    }

    private Reason termsFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        Reason reason = accountFault(session, terms);
        if (reason == Reason.NONE) {
            reason = fieldsFault(session, instrument, terms);
        }
        if (reason == Reason.NONE && session.isThrottled()) {
            reason = throttleFault(session, terms);
        }
        return reason == Reason.NONE && (riskChecked || instrument.isCleared())
            ? riskFault(session, instrument, terms) : reason;
    }

    @NotInlined
    private Reason fieldsFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        Reason reason = clientIdFault(session, instrument, terms);
        if (reason == Reason.NONE && !terms.waits && QuoteProtection.rejects(state, session, instrument, terms)) {
            return Reason.MARKET_MAKER_PROTECTION;
        }
        if (reason == Reason.NONE) {
            reason = terms.isSpecial() ? specialFault(instrument, terms) : plainFault(terms);
        }
        if (reason == Reason.NONE) {
            reason = gridFault(instrument, terms);
        }
        if (reason == Reason.NONE) {
            reason = filtersFault(session, instrument, terms);
        }
        return reason == Reason.NONE && instrument.rules().entryBand() > 0
            ? bandFault(instrument, terms.price) : reason;
    }

    private Reason riskFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        return reductions.isCrowded(instrument, terms)
            ? Reason.TOO_MANY_OPEN_ORDERS : riskCheck.entryFault(session, instrument, terms);
    }

    /** Finds the account: the one named, or else the session's own. */
    Reason accountFault(final Session session, final OrderTerms terms) {
        terms.accountKey = session.account();
        if (terms.account != 0) {
            terms.accountKey = state.accounts().keyOf(terms.account);
            if (!state.accounts().belongsTo(terms.accountKey, session.participant())) {
                return Reason.UNKNOWN_ACCOUNT;
            }
        }
        if (terms.accountKey == 0 && riskChecked) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        return terms.accountKey == 0 || state.accounts().isEnabled(terms.accountKey)
            ? Reason.NONE
            : Reason.ACCOUNT_DISABLED;
    }

    /** Counts the command towards the throttle. It stays counted if a later check rejects it (THR-1). */
    private Reason throttleFault(final Session session, final OrderTerms terms) {
        return terms.ahead > 0 || terms.isQuote() || session.admitsOrder(state.timeNs())
            ? Reason.NONE
            : Reason.THROTTLED;
    }

    private Reason clientIdFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        if ((terms.clientIdHigh | terms.clientIdLow) == 0) {
            return Reason.MISSING_CLIENT_ORDER_ID;
        }
        terms.nameHash = Orders.nameHash(session.slot(), terms.clientIdHigh, terms.clientIdLow);
        final int named = orders.find(terms.nameHash, session.slot(), terms.clientIdHigh, terms.clientIdLow);
        return named == OrderSlab.NONE || terms.isQuote() && isReplaced(session, instrument, named)
            ? Reason.NONE
            : Reason.DUPLICATE_CLIENT_ORDER_ID;
    }

    /** Whether a session's next quote in an instrument takes an order's place (MMP-1). */
    private boolean isReplaced(final Session session, final Instrument instrument, final int order) {
        return slab.isAnyOf(order, OrderSlab.QUOTE) && !slab.isAnyOf(order, OrderSlab.WITHDRAWN)
            && slab.session(order) == session.slot() && slab.instrument(order) == instrument.slot();
    }

    private static Reason plainFault(final OrderTerms terms) {
        final boolean market = terms.type == OrderTerms.MARKET;
        if (terms.quantity < 1 || !market && terms.price == NONE) {
            return Reason.INVALID_FIELD;
        }
        final boolean excluded = market
            ? terms.price != NONE || terms.isPostOnly()
            : terms.isPostOnly() && !terms.isLasting();
        return excluded ? Reason.INVALID_COMBINATION : Reason.NONE;
    }

    private Reason specialFault(final Instrument instrument, final OrderTerms terms) {
        Reason reason = counts.isPeakInvalid(terms.quantity, terms.displayQuantity)
            ? Reason.INVALID_FIELD : SpecialFields.fault(terms, state.timeNs(), state.has(Feature.VENUE_RULES));
        if (reason == Reason.NONE && terms.trigger() != 0
            && (!terms.isStop() || terms.trigger() == SpecialTerms.TRIGGERS || instrument.ownership() == null)) {
            reason = Reason.INVALID_COMBINATION;
        }
        if (reason == Reason.NONE && terms.isReduceOnly()) {
            reason = reductions.fault(instrument, terms);
        }
        if (reason == Reason.NONE && terms.type == OrderTerms.PEGGED) {
            reason = peg(instrument, terms);
        }
        if (reason == Reason.NONE && terms.isSlide() && !terms.waits
            && matcher.wouldTrade(instrument, terms.side, terms.price)) {
            terms.price = PegPrices.inside(instrument, terms.side);
        }
        return reason;
    }

    /** Rounds where the sender cannot know the tick that it will come to. */
    private Reason peg(final Instrument instrument, final OrderTerms terms) {
        pegs.readBestPrices(instrument, terms.follows());
        terms.pegLimit = terms.price;
        terms.price = pegs.price(terms.side, terms.pegPrice, terms.pegOffset, terms.pegLimit);
        if (terms.price == NONE) {
            return Reason.NO_REFERENCE;
        }
        if (terms.follows() || terms.pegPrice == PegPrice.MID.value() || !instrument.terms().ticks().isEmpty()) {
            terms.price = instrument.passive(terms.side, terms.price);
        }
        return terms.follows() && instrument.followers().count() == PeggedOrders.MOST
            ? Reason.TOO_MANY : tickFault(instrument, terms.pegLimit);
    }

    private static Reason gridFault(final Instrument instrument, final OrderTerms terms) {
        Reason reason = tickFault(instrument, terms.price);
        if (reason == Reason.NONE && terms.isSpecial()) {
            reason = tickFault(instrument, terms.stopPrice);
            if (terms.protection != NONE && terms.protection % instrument.filters().tickSize() != 0) {
                reason = Reason.PRICE_OFF_TICK;
            }
        }
        if (reason == Reason.NONE && !terms.isByAmount()) {
            reason = instrument.lotFault(terms.quantity);
        }
        return reason == Reason.NONE && terms.isSpecial() ? shareFault(instrument, terms) : reason;
    }

    private static Reason tickFault(final Instrument instrument, final long price) {
        return price == NONE ? Reason.NONE : instrument.tickFault(price);
    }

    private static Reason shareFault(final Instrument instrument, final OrderTerms terms) {
        final Reason reason =
            terms.displayQuantity == NONE ? Reason.NONE : instrument.lotFault(terms.displayQuantity);
        return reason == Reason.NONE ? instrument.lotFault(terms.minQuantity) : reason;
    }

    private Reason filtersFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        Reason reason = terms.price == NONE ? Reason.NONE : instrument.priceFault(terms.price);
        if (reason == Reason.NONE && terms.stopPrice != NONE) {
            reason = instrument.priceFault(terms.stopPrice);
        }
        if (reason == Reason.NONE) {
            reason = sizes.entryFault(session, instrument, terms);
        }
        if (reason == Reason.NONE) {
            reason = closing.fault(instrument, terms);
        }
        final int replaced =
            terms.isQuote() ? replacedOrders(session, instrument, terms) : counts.replacesOwn(terms) ? 1 : 0;
        return reason == Reason.NONE
            ? counts.entryFault(session, instrument, terms, 1 + terms.ahead - replaced) : reason;
    }

    private int replacedOrders(final Session session, final Instrument instrument, final OrderTerms terms) {
        final Quote quote = state.quotes().find(session.slot(), instrument.slot());
        return quote == null ? 0 : (isReplaced(session, instrument, terms, quote.bid()) ? 1 : 0)
            + (isReplaced(session, instrument, terms, quote.offer()) ? 1 : 0);
    }

    private boolean isReplaced(
        final Session session, final Instrument instrument, final OrderTerms terms, final long orderId) {
        final int order = state.findOrder(orderId);
        return order != OrderSlab.NONE && isReplaced(session, instrument, order)
            && slab.account(order) == terms.accountKey;
    }

    /**
     * {@return PRICE_OUTSIDE_BAND or NONE} The result is NONE if there is no price, band or reference price (BND-1).
     */
    public static Reason bandFault(final Instrument instrument, final long price) {
        return isWithin(instrument, price, instrument.rules().entryBand()) ? Reason.NONE : Reason.PRICE_OUTSIDE_BAND;
    }

    /**
     * Whether a price is within the band, in basis points, around the reference price. A band of 0 allows any price.
     */
    public static boolean isWithin(final Instrument instrument, final long price, final int band) {
        final long reference = instrument.reference();
        return band == 0 || price == NONE || reference == InstrumentRules.NO_PRICE
            || price <= InstrumentRules.upper(reference, band) && price >= InstrumentRules.lower(reference, band);
    }

    private Reason bookFault(final Instrument instrument, final OrderTerms terms) {
        if (!hasRoomFor(1)) {
            return Reason.TOO_MANY;
        }
        if (terms.isStop()) {
            return !terms.isTrailing()
                && isElected(instrument.triggerPrice(terms.trigger()), terms.type, terms.side, terms.stopPrice)
                ? Reason.WOULD_TRIGGER
                : Reason.NONE;
        }
        if (terms.type == OrderTerms.MARKET) {
            final boolean alone = !instrument.isCollecting() && instrument.book().opposite(terms.side).depth() == 0;
            return alone ? Reason.NO_LIQUIDITY : Reason.NONE;
        }
        return (terms.isPostOnly() || instrument.state() == InstrumentState.POST_ONLY)
            && matcher.wouldTrade(instrument, terms.side, terms.price)
            ? Reason.POST_ONLY_WOULD_TRADE
            : Reason.NONE;
    }

    /** Whether the current price would already trigger a stop (STP-1). */
    static boolean isElected(final long price, final int type, final int side, final long stopPrice) {
        return price != InstrumentRules.NO_PRICE && Stops.fires(type, side, stopPrice, price);
    }
}
