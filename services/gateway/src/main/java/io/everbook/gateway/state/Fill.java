package io.everbook.gateway.state;

import io.everbook.protocol.Liquidity;

import java.math.BigDecimal;

/**
 * One side of a trade.
 *
 * @param executionId of the event that reported the trade or its last correction; 0 if that is forgotten.
 * @param fee         in units of the base asset if {@code isFeeInBase}, and otherwise of the quote asset.
 * @param profit      what a fill in a perpetual has realised before its fee, in units of the quote asset.
 */
public record Fill(
    long executionId, long tradeId, long price, long quantity, Liquidity liquidity, long fee, boolean isFeeInBase,
    long profit) {
    /** Creates a fill whose fee is in the quote asset. */
    public Fill(
        final long executionId, final long tradeId, final long price, final long quantity, final Liquidity liquidity,
        final long fee) {
        this(executionId, tradeId, price, quantity, liquidity, fee, false, 0);
    }

    /** {@return the fee as a decimal amount} */
    public BigDecimal commission(final Symbol symbol) {
        return (isFeeInBase ? symbol.baseUnits() : symbol.quoteUnits()).of(fee);
    }

    /** {@return the name of the fee's asset} */
    public String commissionAsset(final Symbol symbol) {
        return isFeeInBase ? symbol.base() : symbol.quote();
    }

    Fill withProfit(final long realised) {
        return new Fill(executionId, tradeId, price, quantity, liquidity, fee, isFeeInBase, realised);
    }
}
