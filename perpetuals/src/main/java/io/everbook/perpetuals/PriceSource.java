package io.everbook.perpetuals;

import java.util.Collection;

/** Adapts one outside source of prices, such as another exchange, to a {@link PriceFeed}. */
@FunctionalInterface
public interface PriceSource {
    /**
     * Is called on the feed's thread, and must not block. Receive prices on another thread and keep the newest.
     * Give each price the time of its observation, not the current time, so that a silent source becomes stale.
     *
     * @return the newest price of each instrument for which the source has one.
     */
    Collection<PriceEntry> latest();
}
