package io.everbook.outcome;

import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedDecoder;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.values.Values;

/**
 * Stores trades, each assembled from the events of its two sides. The aggressor's event comes first, or without one
 * the buyer's. It is used on the store's thread.
 */
final class TradeWriter {
    private final StoreMap<LongValue, TradeValue> trades;
    private final long kept;
    private final LongValue key = Values.newHeapInstance(LongValue.class);
    private final TradeValue value = Values.newHeapInstance(TradeValue.class);

    TradeWriter(final StoreMap<LongValue, TradeValue> trades, final long kept) {
        this.trades = trades;
        this.kept = kept;
    }

    void executed(final OrderExecutedDecoder event, final int owner) {
        final boolean isTaker = event.liquidity() == Liquidity.TAKER;
        if (isTaker || event.liquidity() != Liquidity.MAKER && event.side() == Side.BUY) {
            value.aggressorOrder(event.orderId());
            value.aggressorSession(owner);
            value.aggressorSide((byte) (isTaker ? event.sideRaw() : Side.NULL_VAL.value()));
        } else {
            value.makerOrder(event.orderId());
            value.makerSession(owner);
            traded(event);
        }
    }

    /** Applies the correction or bust of a trade. */
    void busted(final TradeBustedDecoder event) {
        key.setValue(StoreKeys.slot(event.instrument(), event.tradeId(), kept));
        if (trades.get(key, value) && value.tradeId() == event.tradeId()) {
            final boolean corrected = event.correctedPrice() != TradeBustedDecoder.correctedPriceNullValue();
            value.price(corrected ? event.correctedPrice() : value.price());
            value.busted((byte) (corrected ? 0 : 1));
            trades.put(key, value);
        }
    }

    private void traded(final OrderExecutedDecoder event) {
        value.tradeId(event.tradeId());
        value.price(event.price());
        value.quantity(event.quantity());
        value.sequence(event.header().sequence());
        value.timeNs(event.header().timeNs());
        value.busted((byte) 0);
        key.setValue(StoreKeys.slot(event.instrument(), event.tradeId(), kept));
        trades.put(key, value);
    }
}
