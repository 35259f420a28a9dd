package io.everbook.engine.book;

import io.everbook.protocol.Side;

/**
 * An index of open orders in groups of one session and one side, each oldest first. An implementation may divide the
 * groups further by account or instrument, and ignores those arguments otherwise.
 */
interface OrderGroups {
    int BUY = Side.BUY.value();
    int SELL = Side.SELL.value();

    /** Returns a group's oldest order, or {@link OrderSlab#NONE}. */
    int first(int session, int account, int instrument, int side);

    /** Returns the next order of the same group, or {@link OrderSlab#NONE}. */
    int after(int order);

    int count(int session, int account, int instrument, int side);
}
