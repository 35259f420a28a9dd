package io.everbook.engine;

import io.everbook.api.internal.Internal;

/**
 * The prices and rules of an instrument that {@link VenueView.Listing} lacks. A rule of 0 is disabled.
 *
 * @param lastPrice      the price of the last trade, or {@link VenueView#NO_PRICE}.
 * @param referencePrice the centre of the bands (BND-1), or {@link VenueView#NO_PRICE}.
 * @param entryBand      the entry band in basis points.
 * @param executionBand  the execution band in basis points.
 * @param maxOpenOrders  the limit on an account's live orders.
 * @param icebergParts   the limit on the parts of an iceberg (ICE-3).
 * @param parkedOrders   the limit on an account's parked orders (STP-5).
 * @param lastTradeId    the id of the last trade, which is also the number of trades.
 * @param peggedOrders the most repricing pegs of an account.
 * @param isClosingOnly whether it admits only closing orders.
 * @hidden
 */
@Internal
public record ListingDetails(
    long lastPrice, long referencePrice, int entryBand, int executionBand, int maxOpenOrders, int icebergParts,
    int parkedOrders, long lastTradeId, int peggedOrders, boolean isClosingOnly) {
}
