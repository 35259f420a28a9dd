package io.everbook.engine.order;

import io.everbook.engine.book.Stops;
import io.everbook.engine.command.FieldCheck;
import io.everbook.engine.command.OrderTerms;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

/** Validates the required and the mutually exclusive fields of special orders. */
final class SpecialFields {
    private static final long NONE = OrderTerms.NONE;
    private static final int MAX_TRAILING = 9_999;
    private static final int GTD = TimeInForce.GTD.value();
    private static final int FOK = TimeInForce.FOK.value();
    private static final int IOC = TimeInForce.IOC.value();

    private SpecialFields() {
    }

    static Reason fault(final OrderTerms terms, final long timeNs, final boolean hasVenueRules) {
        if (!areValuesValid(terms, timeNs)) {
            return Reason.INVALID_FIELD;
        }
        final boolean fits = pricesFit(terms) && amountFits(terms) && timeFits(terms)
            && displayFits(terms) && minimumFits(terms) && instructionsFit(terms) && tieFits(terms)
            && (hasVenueRules || !needsVenueRules(terms));
        return fits ? Reason.NONE : Reason.INVALID_COMBINATION;
    }

    private static boolean needsVenueRules(final OrderTerms terms) {
        return terms.type == OrderTerms.PEGGED && terms.price != NONE || terms.isStop() && terms.restsAtProtection();
    }

    private static boolean areValuesValid(final OrderTerms terms, final long timeNs) {
        final boolean isDerived = terms.isByAmount() || terms.isWhole();
        return (terms.isByAmount() ? terms.quoteAmount >= 1 : isDerived || terms.quantity >= 1)
            && (!terms.hasLimit() || terms.price != NONE)
            && (!terms.isStop() || terms.isTrailing() || terms.stopPrice != NONE)
            && (!terms.isTrailing() || terms.trailing >= 1 && terms.trailing <= MAX_TRAILING)
            && (terms.displayQuantity == NONE || terms.displayQuantity >= 0)
            && terms.minQuantity >= 0 && (isDerived || terms.minQuantity <= terms.quantity)
            && (terms.protection == NONE || terms.protection >= 0)
            && (terms.type != OrderTerms.PEGGED || terms.pegPrice != FieldCheck.NO_ENUM)
            && (terms.timeInForce != GTD || terms.expireTimeNs >= timeNs);
    }

    private static boolean pricesFit(final OrderTerms terms) {
        final boolean pegged = terms.type == OrderTerms.PEGGED;
        return (terms.hasLimit() || pegged || terms.price == NONE)
            && (terms.isStop() || terms.stopPrice == NONE)
            && (Stops.isTrailing(terms.type) || terms.trailing == 0)
            && (pegged || terms.pegPrice == FieldCheck.NO_ENUM && terms.pegOffset == 0)
            && (terms.protection == NONE || !terms.hasLimit() && !pegged);
    }

    private static boolean amountFits(final OrderTerms terms) {
        return !terms.isByAmount()
            || terms.quantity == NONE && terms.type == OrderTerms.MARKET && terms.minQuantity == 0
            && terms.timeInForce != FOK && terms.protection == NONE;
    }

    private static boolean timeFits(final OrderTerms terms) {
        final boolean simple = terms.type == OrderTerms.MARKET || terms.type == OrderTerms.LIMIT;
        return (terms.timeInForce == GTD ? terms.type != OrderTerms.MARKET : terms.expireTimeNs == 0)
            && (!terms.isStop() || terms.isLasting())
            && (simple || terms.isLasting() || isImmediate(terms));
    }

    private static boolean displayFits(final OrderTerms terms) {
        return terms.displayQuantity == NONE
            || terms.isLasting() && (terms.hasLimit() || terms.type == OrderTerms.PEGGED);
    }

    private static boolean minimumFits(final OrderTerms terms) {
        return terms.minQuantity == 0
            || !terms.isStop() && (terms.isLasting() || terms.timeInForce == IOC);
    }

    private static boolean instructionsFit(final OrderTerms terms) {
        final boolean mayPost = terms.isLasting() && terms.minQuantity == 0
            && (terms.type == OrderTerms.LIMIT || terms.type == OrderTerms.PEGGED);
        final boolean mayRest = terms.protection != NONE && !isImmediate(terms);
        return (!terms.isPostOnly() || mayPost)
            && (!terms.isSlide() || terms.isPostOnly())
            && (!terms.restsAtProtection() || mayRest) && !(terms.isReduceOnly() && terms.isByAmount())
            && (!terms.follows() || terms.type == OrderTerms.PEGGED && terms.isLasting());
    }

    /** A whole order with protection could be triggered and parked again by every trade, without ever filling. */
    private static boolean tieFits(final OrderTerms terms) {
        return (!terms.isTied() || terms.isStop())
            && (!terms.isWhole() || terms.quantity == NONE && terms.displayQuantity == NONE
                && terms.protection == NONE);
    }

    private static boolean isImmediate(final OrderTerms terms) {
        return terms.timeInForce == IOC || terms.timeInForce == FOK;
    }
}
