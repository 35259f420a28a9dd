package io.everbook.feed;

import io.everbook.protocol.Side;

/**
 * A live view of one instrument's displayed orders, aggregated by price level. Level 0 is the best bid or offer. Read
 * it on the receiver's thread. A level at or beyond {@link #levels(Side)} causes an {@link IndexOutOfBoundsException}.
 */
public interface FeedBook {
    /**
     * Returns the depth of one side.
     *
     * @param side the side of the book.
     * @return the number of price levels, which is at most 1 on the TOP channel.
     */
    int levels(Side side);

    /**
     * Returns the price of a level.
     *
     * @param side the side of the book.
     * @param level the level, where 0 is the best.
     * @return the price in price units.
     */
    long price(Side side, int level);

    /**
     * Returns the total displayed quantity of a level.
     *
     * @param side the side of the book.
     * @param level the level, where 0 is the best.
     * @return the quantity in quantity units, capped at {@link Long#MAX_VALUE}.
     */
    long quantity(Side side, int level);

    /**
     * Counts the orders that are displayed at a level.
     *
     * @param side the side of the book.
     * @param level the level, where 0 is the best.
     * @return the number of orders.
     */
    int orders(Side side, int level);
}
