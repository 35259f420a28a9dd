package io.everbook.api.extension;

import io.everbook.protocol.Side;

/**
 * An order as it would be if it were admitted. Amounts are in units of the quote asset and saturate at 63 bits. The
 * sums of {@link Listing} do not include the change yet.
 */
public interface OrderView {
    /** {@return the account id} */
    int account();

    /** {@return the instrument id} */
    int instrument();

    /** {@return the side} */
    Side side();

    /** {@return the open quantity; for a market order that is about to run, only the part that can fill or rest} */
    long quantity();

    /** {@return the value of that quantity at its limit or at the prices that it would meet; 0 if it is parked} */
    long value();

    /** {@return the taker fee on that value} */
    long fee();

    /** {@return the part of {@link Listing#openQuantity} that this order replaces, as an amendment does} */
    long replacedQuantity();

    /** {@return the part of {@link Listing#openValue} that this order replaces} */
    long replacedValue();

    /** {@return whether the engine keeps the order within the position (rule RED-1)} */
    boolean isReduceOnly();

    /** {@return whether it waits for a trigger or another order, and will be checked again when it goes live} */
    boolean isParked();
}
