package io.everbook.engine;

import io.everbook.protocol.Side;

/**
 * A live view of one instrument's resting orders, aggregated by price level. Level 0 is the best bid or offer. Read it
 * on the engine's thread between commands. A level at or beyond {@link #levels(Side)} causes an
 * {@link IndexOutOfBoundsException}.
 */
public interface BookView {
    /**
     * Returns the depth of one side.
     *
     * @param side the side of the book.
     * @return the number of price levels that hold orders.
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
     * Returns the total open quantity of a level, including the hidden part of icebergs.
     *
     * @param side the side of the book.
     * @param level the level, where 0 is the best.
     * @return the quantity in quantity units, capped at {@link Long#MAX_VALUE}.
     */
    long quantity(Side side, int level);

    /**
     * Counts the orders that rest at a level.
     *
     * @param side the side of the book.
     * @param level the level, where 0 is the best.
     * @return the number of orders.
     */
    int orders(Side side, int level);
}
