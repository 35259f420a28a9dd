package io.everbook.engine.order;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.match.Matcher;
import io.everbook.engine.session.ClientIdWindow;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.OrderLists;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

/** Validates an amendment in the order of SEQ-2 (AMD-1). Unchanged fields are not validated again. */
final class AmendCheck {
    private static final long NONE = OrderTerms.NONE;
    private static final int GTD = TimeInForce.GTD.value();

    private final EngineState state;
    private final Orders orders;
    private final OrderSlab slab;
    private final OrderLists lists;
    private final Matcher matcher;
    private final PreTradeRiskCheck riskCheck;
    private final SizeCheck sizes;
    private final CountCheck counts;

    AmendCheck(final EngineState state, final Matcher matcher, final PreTradeRiskCheck riskCheck) {
        this.state = state;
        this.orders = state.orders();
        this.slab = orders.slab();
        this.lists = new OrderLists(orders);
        this.matcher = matcher;
        this.riskCheck = riskCheck;
        this.sizes = new SizeCheck(state, riskCheck.amounts());
        this.counts = new CountCheck(state);
    }

    Reason fault(final Session session, final Instrument instrument, final int order, final Amendment to) {
        final boolean takesChanges = instrument.isMatching() || instrument.isCollecting();
        if (!takesChanges && (to.priceChanges || to.grows || to.othersChange)) {
            return Reason.WRONG_STATE;
        }
        if (state.siteVersions().disks().refusesOrders() && (to.priceChanges || to.grows || to.othersChange)) {
            return Reason.NO_SPACE;
        }
        Reason reason = clientIdFault(session, order, to);
        if (reason == Reason.NONE) {
            reason = fieldsFault(order, to);
        }
        if (reason == Reason.NONE) {
            reason = gridFault(instrument, to);
        }
        if (reason == Reason.NONE) {
            reason = filtersFault(instrument, order, to);
        }
        if (reason == Reason.NONE && (state.ledger().policy() != null || instrument.isCleared())) {
            reason = riskCheck.amendFault(instrument, order, to);
        }
        return reason == Reason.NONE ? bookFault(instrument, order, to) : reason;
    }

    void confirm(final Instrument instrument) {
        riskCheck.confirm(instrument);
    }

    private Reason clientIdFault(final Session session, final int order, final Amendment to) {
        if (!to.renames()) {
            return Reason.NONE;
        }
        final int named = orders.find(session.slot(), to.clientIdHigh, to.clientIdLow);
        final boolean isKept = session.clientIds() != null
            && session.clientIds().find(to.clientIdHigh, to.clientIdLow) != ClientIdWindow.NONE;
        return named == OrderSlab.NONE && !isKept || named == order ? Reason.NONE : Reason.DUPLICATE_CLIENT_ORDER_ID;
    }

    private Reason fieldsFault(final int order, final Amendment to) {
        final boolean valid = to.quantity >= 1
            && (!to.displayGiven || to.displayQuantity >= 1)
            && !counts.isPeakInvalid(to.quantity, to.displayQuantity)
            && (to.timeInForce != GTD || to.expireTimeNs >= state.timeNs());
        if (!valid) {
            return Reason.INVALID_FIELD;
        }
        final boolean fits = pricesFit(order, to) && timeFits(order, to) && tieFits(order, to)
            && (!to.displayGiven || isSpecial(order) && isIceberg(order));
        return fits ? Reason.NONE : Reason.INVALID_COMBINATION;
    }

    private boolean pricesFit(final int order, final Amendment to) {
        final boolean limited = OrderTerms.hasLimit(to.type);
        final boolean changesStop = to.stopGiven || to.typeGiven;
        return (limited || to.type == OrderTerms.PEGGED ? to.price != NONE : !to.priceGiven)
            && !(to.priceGiven && orders.specials().has(order, SpecialTerms.FOLLOWS))
            && (!changesStop || isParkedStop(order) && isFixedStop(to.type));
    }

    private boolean timeFits(final int order, final Amendment to) {
        return (!to.expiryGiven || to.timeInForce == GTD)
            && (!to.timeGiven || OrderTerms.isLasting(to.timeInForce) && OrderTerms.isLasting(slab.timeInForce(order)))
            && (to.timeInForce != GTD || isSpecial(order));
    }

    /** The engine sizes whole orders and exits, and their types say which one is the take-profit (TPS-2, TPS-5). */
    private boolean tieFits(final int order, final Amendment to) {
        return !orders.specials().has(order, SpecialTerms.WHOLE | SpecialTerms.EXIT)
            || !to.quantityChanges && to.type == orders.specials().get(order, SpecialTerms.TYPE);
    }

    private boolean isParkedStop(final int order) {
        return slab.isAnyOf(order, OrderSlab.PARKED)
            && isFixedStop((int) orders.specials().get(order, SpecialTerms.TYPE));
    }

    private static boolean isFixedStop(final int type) {
        return OrderTerms.isStop(type) && !Stops.isTrailing(type);
    }

    private boolean isSpecial(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL);
    }

    private boolean isIceberg(final int order) {
        return orders.specials().get(order, SpecialTerms.DISPLAY) > 0;
    }

    private static Reason gridFault(final Instrument instrument, final Amendment to) {
        Reason reason = to.priceChanges && to.price != NONE ? instrument.tickFault(to.price) : Reason.NONE;
        if (reason == Reason.NONE && to.stopGiven) {
            reason = instrument.tickFault(to.stopPrice);
        }
        if (reason == Reason.NONE && to.quantityChanges) {
            reason = instrument.lotFault(to.quantity);
        }
        return reason == Reason.NONE && to.displayGiven ? instrument.lotFault(to.displayQuantity) : reason;
    }

    private Reason filtersFault(final Instrument instrument, final int order, final Amendment to) {
        final boolean repriced = to.priceChanges && to.price != NONE;
        Reason reason = repriced ? instrument.priceFault(to.price) : Reason.NONE;
        if (reason == Reason.NONE && to.stopGiven) {
            reason = instrument.priceFault(to.stopPrice);
        }
        if (reason == Reason.NONE) {
            reason = sizes.amendFault(instrument, order, to);
        }
        if (reason == Reason.NONE && to.quantityChanges && isSpecial(order) && lists.partner(order) != OrderSlab.NONE) {
            reason = sizes.partnerFault(instrument, lists.partner(order), to.quantity);
        }
        if (reason == Reason.NONE) {
            reason = counts.amendFault(instrument, order, to);
        }
        return reason == Reason.NONE && repriced ? EntryCheck.bandFault(instrument, to.price) : reason;
    }

    private Reason bookFault(final Instrument instrument, final int order, final Amendment to) {
        if (to.stopChanges) {
            final boolean waits = isPending(order);
            final long price = instrument.triggerPrice(orders.specials().trigger(order));
            return !waits && EntryCheck.isElected(price, to.type, slab.side(order), to.stopPrice)
                ? Reason.WOULD_TRIGGER
                : Reason.NONE;
        }
        final boolean runs = instrument.isMatching() && slab.isAnyOf(order, OrderSlab.RESTING)
            && (to.priceChanges || to.grows) && to.quantity > slab.executed(order);
        final boolean mayNotTrade = slab.isPostOnly(order) || instrument.state() == InstrumentState.POST_ONLY;
        return runs && mayNotTrade && matcher.wouldTrade(instrument, slab.side(order), to.price)
            ? Reason.POST_ONLY_WOULD_TRADE
            : Reason.NONE;
    }

    private boolean isPending(final int order) {
        return orders.specials().get(order, SpecialTerms.ROLE) == OrderLists.PENDING;
    }
}
