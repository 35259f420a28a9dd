package io.everbook.api;

import io.everbook.protocol.Side;

import java.util.UUID;

/**
 * A trade with both of its sides, as a {@link TradeStore} receives it. It is immutable.
 *
 * @param sequence the journal record of the trade, which can hold several trades.
 * @param timeNs the engine time, in nanoseconds since the Unix epoch.
 * @param instrument the instrument's id.
 * @param tradeId the trade's number within the instrument, from 1.
 * @param price the price, in price units.
 * @param quantity the quantity, in quantity units.
 * @param aggressor the side of the taker, or NULL_VAL for a trade in an auction or off the book.
 * @param buyer the buyer's side.
 * @param seller the seller's side.
 */
public record Trade(
    long sequence, long timeNs, int instrument, long tradeId, long price, long quantity, Side aggressor, Fill buyer,
    Fill seller) {

    /**
     * One side of a trade.
     *
     * @param session the session that owns the order.
     * @param account the order's account, or 0 if it has none.
     * @param orderId the exchange's id of the order.
     * @param clientOrderId the owner's id of the order.
     * @param fee the fee, in units of its asset; a rebate is negative.
     * @param feeAsset the asset of the fee, or 0 if the order has no fees.
     * @param rounding what a buyer whose fee is in the base asset pays in the quote asset besides (FEE-2).
     */
    public record Fill(
        int session, int account, long orderId, UUID clientOrderId, long fee, int feeAsset, long rounding) {
    }

    /**
     * An operator's bust or price correction of an earlier trade (BST-1).
     *
     * @param sequence the journal record of the correction.
     * @param instrument the instrument's id.
     * @param tradeId the trade's number within the instrument.
     * @param price the corrected price, or {@link Queries#NO_PRICE} if the trade is cancelled.
     */
    public record Correction(long sequence, int instrument, long tradeId, long price) {
    }
}
