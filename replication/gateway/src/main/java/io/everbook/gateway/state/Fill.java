package io.everbook.gateway.state;

import io.everbook.protocol.Liquidity;

/**
 * One side of a trade.
 *
 * @param executionId of the event that reported the trade or its last correction; 0 if that is forgotten.
 * @param fee         in units of the quote asset.
 */
public record Fill(long executionId, long tradeId, long price, long quantity, Liquidity liquidity, long fee) {
}
