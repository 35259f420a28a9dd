package io.everbook.engine.match;

import io.everbook.engine.book.Instrument;

/** Decides, before a match, whether it may happen: self-trade prevention, the risk policy and the circuit breaker. */
public interface Guard {
    /** The result of checking a match. */
    enum Verdict {
        TRADE,
        /** The book has changed, so the taker continues with the order that is now best. */
        AGAIN,
        /** The taker stops trading, and the caller must handle its remainder. */
        STOP,
        /** The aggressor has ended. */
        GONE
    }

    /**
     * Returns whether a match would be prevented: a self-trade, or one that the risk policy refuses.
     *
     * @param aggressor slot of the order that came.
     * @param maker slot of the order that rests.
     */
    boolean isPrevented(int aggressor, int maker);

    /**
     * Returns whether the oldest order of the best price trades before the others share (ALC-3).
     *
     * @param maker its slot.
     */
    default boolean isTop(final int maker) {
        return true;
    }

    /**
     * Checks a match, and applies the consequences if it is prevented.
     *
     * @param instrument to be traded.
     * @param aggressor slot of the order that came.
     * @param maker slot of the order that rests.
     * @return what follows.
     */
    Verdict check(Instrument instrument, int aggressor, int maker);
}
