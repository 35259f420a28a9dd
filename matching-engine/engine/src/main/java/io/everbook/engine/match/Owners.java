package io.everbook.engine.match;

/** Determines which orders have the same owner (SMP-1), and which must not trade with each other (RSK-4). */
@FunctionalInterface
public interface Owners {
    /**
     * The owner of an order, as far as self-trades are concerned.
     *
     * @param order the order's slot.
     * @return the same for orders that must not trade with each other.
     */
    long ownerOf(int order);

    /**
     * Returns whether the taker of the current walk may trade with an order.
     *
     * @param maker slot of the order that rests.
     */
    default boolean mayTrade(final int maker, final long quantity) {
        return true;
    }
}
