package io.everbook.site;

import io.everbook.api.EverbookException;

/**
 * The capacity of a site's outcome store. The limits may differ between sites. A store that was created with other
 * limits is rebuilt.
 *
 * @param perSession the number of recent command outcomes kept per session; a power of two.
 * @param tradesPerInstrument the number of recent trades kept per instrument; a power of two.
 * @param endedOrders the number of recently closed orders kept.
 * @param endedOrdersMs how long a closed order is kept, in milliseconds of engine time.
 */
public record OutcomeLimits(int perSession, int tradesPerInstrument, int endedOrders, long endedOrdersMs) {
    /** The defaults: 65,536 outcomes per session, 65,536 trades per instrument, and 262,144 closed orders for a day. */
    public static final OutcomeLimits DEFAULT = new OutcomeLimits(1 << 16, 1 << 16, 1 << 18, 86_400_000);

    /**
     * Validates the limits.
     *
     * @param perSession a power of two.
     * @param tradesPerInstrument a power of two.
     * @param endedOrders from 1 to 16,777,216.
     * @param endedOrdersMs at least 0.
     * @throws EverbookException if a limit is out of range.
     */
    public OutcomeLimits {
        require(Integer.bitCount(perSession) == 1 && perSession > 0, "perSession", perSession, "a power of two");
        require(Integer.bitCount(tradesPerInstrument) == 1 && tradesPerInstrument > 0,
            "tradesPerInstrument", tradesPerInstrument, "a power of two");
        require(endedOrders > 0 && endedOrders <= 1 << 24, "endedOrders", endedOrders, "from 1 to 16777216");
        require(endedOrdersMs >= 0, "endedOrdersMs", endedOrdersMs, "at least 0");
    }

    private static void require(final boolean holds, final String name, final long value, final String expected) {
        if (!holds) {
            throw new EverbookException("outcomes." + name + "=" + value + " must be " + expected);
        }
    }
}
