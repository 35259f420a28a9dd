package io.everbook.engine.book;

import io.everbook.protocol.Side;

/**
 * An index of open orders in groups of one session and one side, each oldest first. An implementation may divide the
 * groups further by account or instrument, and ignores those arguments otherwise.
 */
interface OrderGroups {
    int BUY = Side.BUY.value();
    int SELL = Side.SELL.value();
    /** How many values a key has for the side. The schema does not use the last one. */
    int SIDES = 4;

    /** Returns a key that sorts by instrument, session and side. */
    static long key(final int instrument, final int session, final int side) {
        return ((long) instrument << Integer.SIZE | session) * SIDES + side;
    }

    /** Returns a group's oldest order, or {@link OrderSlab#NONE}. */
    int first(int session, int account, int instrument, int side);

    /** Returns the next order of the same group, or {@link OrderSlab#NONE}. */
    int after(int order);

    int count(int session, int account, int instrument, int side);
}
