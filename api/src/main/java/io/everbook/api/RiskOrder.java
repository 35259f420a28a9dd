package io.everbook.api;

import io.everbook.protocol.Side;

/**
 * The view of an order or a trade that the engine passes to a {@link RiskPolicy}. It is valid only during the call, on
 * the engine's thread.
 */
public interface RiskOrder {
    /** The value of a price that is not known. */
    long NO_PRICE = Long.MIN_VALUE;

    /** {@return the id of the order's account} */
    int account();

    /**
     * Returns the account on the other side when a trade is checked or settled.
     *
     * @return the account id, or 0 if the other order has no account or there is no trade.
     */
    default int counterparty() {
        return 0;
    }

    /** {@return the id of the order's instrument} */
    int instrument();

    /** {@return the id of the asset that is bought or sold, or 0 if the instrument's rules define none} */
    int baseAsset();

    /** {@return the id of the asset in which trades are paid, or 0 if the instrument's rules define none} */
    int quoteAsset();

    /** {@return the instrument's tick size, in price units} */
    default long tickSize() {
        return 1;
    }

    /** {@return the instrument's lot size, in quantity units} */
    default long lotSize() {
        return 1;
    }

    /**
     * Converts a quantity to the base asset, using the instrument's scale (SCL-1).
     *
     * @param quantity a positive or negative quantity, in quantity units.
     * @return the amount in units of the base asset.
     */
    default long baseUnits(final long quantity) {
        return quantity;
    }

    /**
     * Computes the value of a trade in the quote asset, using the instrument's scale (SCL-1).
     *
     * @param price the price in price units.
     * @param quantity a positive or negative quantity, in quantity units.
     * @return the value in units of the quote asset, rounded towards zero; the engine settles the fraction with the
     *     fees.
     */
    default long quoteUnits(final long price, final long quantity) {
        return price * quantity;
    }

    /** {@return the order's side, BUY or SELL} */
    Side side();

    /** {@return the order's open quantity, in quantity units} */
    long quantity();

    /**
     * Returns the worst price at which the order can trade. This is its limit price or, for a buy order without a
     * limit, the highest price that it can pay.
     *
     * @return the price in price units, or {@link #NO_PRICE} if there is none or it is not known yet.
     */
    long price();

    /**
     * Returns whether the order is waiting outside the book for its trigger price or for another order to fill. Such an
     * order is checked again when it becomes active.
     *
     * @return true if the order is not active yet.
     */
    boolean isWaiting();

    /**
     * Returns whether the order's maximum cost is known. The cost is unknown for a market order that is waiting, or
     * that is entered into an auction without a price band.
     *
     * @return true if {@link #notional()} and {@link #fees()} are meaningful.
     */
    boolean isPriced();

    /**
     * Returns the value of the open quantity at the order's worst price. For a market order that is about to execute,
     * the value is computed from the prices at which it will trade.
     *
     * @return the value in units of the quote asset, rounded up, or {@code Long.MAX_VALUE} on overflow.
     */
    long notional();

    /**
     * Returns the open quantity of the account's other orders in the instrument. Orders that wait for another order to
     * fill are excluded, and both orders of a one-cancels-the-other pair are included. A policy that accepts an order
     * because it closes a position can use this to see how much of the position other orders already close.
     *
     * @param side the side of the orders to count.
     * @return the quantity in quantity units.
     */
    default long openQuantity(final Side side) {
        return 0;
    }

    /**
     * Returns the maximum fee for the open quantity.
     *
     * @return the fee in units of the quote asset; negative if a rebate is certain.
     */
    long fees();
}
