package io.everbook.engine.command;

import io.everbook.engine.book.Instrument;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.TimeInForce;

/** Defines which orders each instrument state accepts, and the permitted state transitions (STA-1, STA-2). */
public final class InstrumentStates {
    private static final int AT_OPEN = TimeInForce.AT_OPEN.value();
    private static final int AT_CLOSE = TimeInForce.AT_CLOSE.value();

    private static final int[] MOVES = new int[InstrumentState.CLOSED.value() + 1];

    static {
        final int matching = bits(InstrumentState.CONTINUOUS, InstrumentState.POST_ONLY, InstrumentState.LIMIT_ONLY);
        final int ends = bits(InstrumentState.HALTED, InstrumentState.CLOSED);
        final int calls = bits(InstrumentState.OPENING_AUCTION, InstrumentState.CLOSING_AUCTION);
        moves(InstrumentState.PRE_OPEN, bits(InstrumentState.OPENING_AUCTION) | matching | ends);
        moves(InstrumentState.OPENING_AUCTION, matching | ends);
        moves(InstrumentState.CONTINUOUS, matching | calls | ends | bits(InstrumentState.CANCEL_ONLY));
        moves(InstrumentState.POST_ONLY, matching | calls | ends | bits(InstrumentState.CANCEL_ONLY));
        moves(InstrumentState.LIMIT_ONLY, matching | calls | ends | bits(InstrumentState.CANCEL_ONLY));
        moves(InstrumentState.CANCEL_ONLY, matching | calls | ends);
        moves(InstrumentState.HALTED, calls);
        moves(InstrumentState.CLOSING_AUCTION, ends);
        moves(InstrumentState.CLOSED, bits(InstrumentState.PRE_OPEN, InstrumentState.OPENING_AUCTION));
    }

    private InstrumentStates() {
    }

    /** Whether a state transition is allowed. A transition to the same state is not (STA-2). */
    public static boolean isMove(final InstrumentState from, final InstrumentState to) {
        return from != to && (MOVES[from.value()] >>> to.value() & 1) != 0;
    }

    /** Whether a state transition causes an uncross. */
    public static boolean isUncross(final InstrumentState from, final InstrumentState to) {
        return Instrument.isCollecting(from)
            && (to == InstrumentState.CONTINUOUS
            || to == InstrumentState.POST_ONLY
            || to == InstrumentState.LIMIT_ONLY
            || from == InstrumentState.CLOSING_AUCTION && to == InstrumentState.CLOSED);
    }

    /** Whether a state accepts a new order with the fields as sent. */
    public static boolean takes(final InstrumentState state, final OrderTerms terms) {
        return state == InstrumentState.CONTINUOUS ? !isForAuction(terms) : takesOtherwise(state, terms);
    }

    private static boolean takesOtherwise(final InstrumentState state, final OrderTerms terms) {
        return switch (state) {
            case LIMIT_ONLY -> !isForAuction(terms) && (terms.hasLimit() || terms.type == OrderTerms.PEGGED);
            case POST_ONLY -> (terms.type == OrderTerms.LIMIT || terms.type == OrderTerms.PEGGED)
                && terms.isLasting() && terms.minQuantity == 0;
            case PRE_OPEN, OPENING_AUCTION -> isCollected(terms, AT_OPEN);
            case CLOSING_AUCTION -> isCollected(terms, AT_CLOSE);
            default -> false;
        };
    }

    /** Whether an order is valid only in an opening or a closing auction. */
    public static boolean isForAuction(final OrderTerms terms) {
        return terms.timeInForce == AT_OPEN || terms.timeInForce == AT_CLOSE;
    }

    private static boolean isCollected(final OrderTerms terms, final int ofThisAuction) {
        return terms.type != OrderTerms.PEGGED
            && (terms.isLasting() || terms.timeInForce == ofThisAuction)
            && !terms.isPostOnly()
            && terms.minQuantity == 0
            && !terms.isByAmount()
            && terms.protection == OrderTerms.NONE;
    }

    private static void moves(final InstrumentState from, final int to) {
        MOVES[from.value()] = to & ~bits(from);
    }

    private static int bits(final InstrumentState... states) {
        int bits = 0;
        for (final InstrumentState state : states) {
            bits |= 1 << state.value();
        }
        return bits;
    }
}
