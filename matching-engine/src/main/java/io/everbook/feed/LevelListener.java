package io.everbook.feed;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.Side;

/**
 * Receives the changes that a {@link MarketDataBuilder} publishes on the LEVELS channel, on the builder's thread.
 *
 * @hidden
 */
@Internal
public interface LevelListener {
    /**
     * Called after a level has changed. {@link MarketDataBuilder#book} shows this change, but no later one.
     *
     * @param instrument the instrument id.
     * @param side the side of the book.
     * @param price the price in price units.
     * @param quantity the displayed quantity in quantity units.
     * @param orders the number of displayed orders, or 0 if the level was removed.
     * @param isNew whether the level was added.
     */
    void onLevel(int instrument, Side side, long price, long quantity, int orders, boolean isNew);
}
