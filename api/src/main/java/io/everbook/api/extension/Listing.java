package io.everbook.api.extension;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

/** A read-only view of an instrument and its orders. Values are in units of the quote asset. */
public interface Listing {
    /** {@return the trading state} */
    InstrumentState state();

    /** {@return whether the instrument has been removed} */
    boolean isRemoved();

    /** {@return whether it has unfinished work, so that orders and trades cannot be requested now (rule WRK-2)} */
    boolean isBusy();

    /**
     * Tells whether the stops have yet to be tested against the last mark and index (rule WRK-4). An extension that
     * closes positions by force should wait for that, so that the customers' own stops come first.
     *
     * @return the engine time from which the test can run, or {@link ExtensionHost#NEVER} if none is due.
     */
    default long priceTestNs() {
        return ExtensionHost.NEVER;
    }

    /** {@return the id of the base asset, or 0} */
    int baseAsset();

    /** {@return the id of the quote asset, or 0} */
    int quoteAsset();

    /** {@return the lot size, in quantity units} */
    long lotSize();

    /** {@return the value of one lot at a price of one unit, or 0 if that is not a whole number} */
    long lotValue();

    /** {@return the lowest valid price} */
    long minPrice();

    /** {@return the highest valid price} */
    long maxPrice();

    /**
     * Rounds a limit to a tick.
     *
     * @param side BUY to round down, or SELL to round up.
     * @param price any price.
     * @return the rounded price.
     */
    long roundToTick(Side side, long price);

    /**
     * Starts reading the displayed orders of a side, in priority order.
     *
     * @param side the side.
     * @return a cursor that is valid until the call ends or this method is used again.
     */
    BookCursor displayed(Side side);

    /**
     * Counts an account's orders of all kinds, if an extension clears the instrument.
     *
     * @param account the account id.
     * @return the count, which includes cancelled orders whose events are still pending.
     */
    int orderCount(int account);

    /**
     * Sums an account's orders that are neither parked nor reduce-only, if an extension clears the instrument.
     *
     * @param account the account id.
     * @param side the side.
     * @return their open quantity. {@link Extension#checkOrder} must keep it within 63 bits.
     */
    long openQuantity(int account, Side side);

    /**
     * Sums the same orders at their limits. A market order counts only in an auction, at the edge of the entry band.
     *
     * @param account the account id.
     * @param side the side.
     * @return their value. {@link Extension#checkOrder} must keep it within 63 bits.
     */
    long openValue(int account, Side side);
}
