package io.everbook.engine.order;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderLimits;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.risk.PositionRisk;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Checks the size of a new or amended order against the instrument's limits and options (SIZ-1 to SIZ-4), and against
 * what a position can hold (AST-3). Changes nothing.
 */
final class SizeCheck {
    private static final long NONE = OrderTerms.NONE;
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final Positions positions;
    private final AmountQuantity amounts;

    SizeCheck(final EngineState state, final AmountQuantity amounts) {
        this.state = state;
        this.amounts = amounts;
        slab = state.slab();
        specials = state.orders().specials();
        positions = state.ledger().positions();
    }

    Reason entryFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        if (terms.isByAmount()) {
            return state.has(Feature.SIZE_LIMITS) ? amountFault(session, instrument, terms) : Reason.NONE;
        }
        if (terms.isWhole()) {
            return terms.price == NONE ? Reason.NONE : instrument.notionalFault(terms.price, terms.quantity);
        }
        final boolean exempt = terms.isReduceOnly() && closes(instrument, terms.accountKey, terms.side, terms.quantity);
        Reason reason = quantityFault(instrument, terms.quantity, exempt);
        if (reason == Reason.NONE && terms.price != NONE) {
            reason = instrument.notionalFault(terms.price, terms.quantity);
        }
        if (reason == Reason.NONE && instrument.rules().minNotional() > 0 && !exempt) {
            final long price = valuation(instrument, terms.side, terms.type, terms.price, terms.stopPrice);
            reason = minimumFault(instrument, price, terms.quantity);
        }
        return reason == Reason.NONE && positions != null && !terms.isReduceOnly()
            ? roomFault(instrument, terms.accountKey, terms.side, terms.price, terms.quantity) : reason;
    }

    /** An amount that affords no lot is accepted and expires, unless it is below the minimum notional. */
    private Reason amountFault(final Session session, final Instrument instrument, final OrderTerms terms) {
        final boolean hasMinimums = OrderLimits.has(instrument, OrderLimits.MINIMUMS_ON_MARKET);
        if (hasMinimums && terms.quoteAmount < instrument.rules().minNotional()) {
            return Reason.NOTIONAL_BELOW_MINIMUM;
        }
        final long quantity = amounts.quantity(session, instrument, terms);
        if (amounts.isCutShort()) {
            return Reason.WORK_LIMIT;
        }
        final Reason reason = quantityFault(instrument, quantity, !hasMinimums || quantity == 0);
        return reason == Reason.NONE && positions != null
            ? roomFault(instrument, terms.accountKey, terms.side, NONE, quantity) : reason;
    }

    Reason amendFault(final Instrument instrument, final int order, final Amendment to) {
        Reason reason = to.quantityChanges
            ? quantityFault(instrument, to.quantity, closes(instrument, order, to.quantity)) : Reason.NONE;
        if (reason == Reason.NONE && to.price != NONE) {
            reason = instrument.notionalFault(to.price, to.quantity);
        }
        if (reason == Reason.NONE && hasMinimum(instrument, order, to.quantity)
            && (to.priceChanges || to.quantityChanges || to.stopChanges)) {
            reason = minimumFault(
                instrument, valuation(instrument, slab.side(order), to.type, to.price, to.stopPrice), to.quantity);
        }
        if (reason != Reason.NONE || positions == null || specials.has(order, SpecialTerms.REDUCES)) {
            return reason;
        }
        final long open = to.quantity - slab.executed(order);
        return open > 0 && (to.priceChanges || to.grows)
            ? roomFault(instrument, slab.account(order), slab.side(order), to.price, open) : Reason.NONE;
    }

    /** The other order of a pair gets the same quantity (OCO-1), but not the same exemption. */
    Reason partnerFault(final Instrument instrument, final int partner, final long quantity) {
        final long price = slab.price(partner);
        Reason reason = quantityFault(instrument, quantity, closes(instrument, partner, quantity));
        if (reason == Reason.NONE && price != NONE) {
            reason = instrument.notionalFault(price, quantity);
        }
        if (reason != Reason.NONE || !hasMinimum(instrument, partner, quantity)) {
            return reason;
        }
        final int type = (int) specials.get(partner, SpecialTerms.TYPE);
        final long stopPrice = specials.get(partner, SpecialTerms.STOP_PRICE);
        return minimumFault(instrument, valuation(instrument, slab.side(partner), type, price, stopPrice), quantity);
    }

    private boolean hasMinimum(final Instrument instrument, final int order, final long quantity) {
        return instrument.rules().minNotional() > 0 && OrderLimits.has(instrument, OrderLimits.MIN_NOTIONAL_ON_AMEND)
            && quantity > slab.executed(order) && !closes(instrument, order, quantity)
            && !specials.has(order, SpecialTerms.WHOLE | SpecialTerms.EXIT);
    }

    private static Reason quantityFault(final Instrument instrument, final long quantity, final boolean exempt) {
        final Reason reason = instrument.quantityFault(quantity);
        return exempt && reason == Reason.QUANTITY_BELOW_MINIMUM ? Reason.NONE : reason;
    }

    private static Reason minimumFault(final Instrument instrument, final long price, final long quantity) {
        return price != NONE && instrument.terms().quote().units(price, quantity) < instrument.rules().minNotional()
            ? Reason.NOTIONAL_BELOW_MINIMUM : Reason.NONE;
    }

    /** Returns the price at which the minimum notional is checked, or NONE if it is not checked. */
    private long valuation(
        final Instrument instrument, final int side, final int type, final long limit, final long stopPrice) {
        if (limit != NONE || !OrderLimits.has(instrument, OrderLimits.MINIMUMS_ON_MARKET)) {
            return limit;
        }
        if (OrderTerms.isStop(type) && !Stops.isTrailing(type)) {
            return stopPrice;
        }
        final BookSide opposite = instrument.book().opposite(side);
        return instrument.reference() == NONE && opposite.depth() > 0 ? opposite.bestPrice() : instrument.reference();
    }

    private boolean closes(final Instrument instrument, final int order, final long quantity) {
        return specials.has(order, SpecialTerms.REDUCES)
            && closes(instrument, slab.account(order), slab.side(order), quantity - slab.executed(order));
    }

    private boolean closes(final Instrument instrument, final int accountKey, final int side, final long open) {
        final long position =
            state.ledger().allPositions().quantity(state.accounts().idOf(accountKey), instrument.id());
        final long lot = instrument.filters().lotSize();
        final long closable = (side == BUY ? -position : position) / lot * lot;
        return OrderLimits.has(instrument, OrderLimits.CLOSE_BELOW_MINIMUMS) && closable > 0 && open >= closable;
    }

    /** What an integrator's policy will post is unknown, so the balance is checked under the engine's own only. */
    private Reason roomFault(
        final Instrument instrument, final int accountKey, final int side, final long price, final long quantity) {
        if (!state.has(Feature.CHECKED_AMOUNTS)) {
            return Reason.NONE;
        }
        final int account = state.accounts().idOf(accountKey);
        final long bought = side == BUY ? quantity : -quantity;
        boolean fits = WideSums.fits(positions.quantity(account, instrument.id()), bought);
        if (fits && price != NONE && state.ledger().policy() instanceof PositionRisk) {
            fits = WideSums.fits(state.ledger().balances().balance(account, instrument.rules().quoteAsset()),
                instrument.terms().quote().units(price, -bought));
        }
        return fits ? Reason.NONE : Reason.NOTIONAL_OVERFLOW;
    }
}
