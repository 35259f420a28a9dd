package io.everbook.gateway.state;

import io.everbook.api.JournalRecord;
import io.everbook.engine.VenueView;
import io.everbook.feed.MarketDataBuilder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Maintains the {@link Market} of every instrument. It is used only by the gateway's thread. */
final class Markets {
    private final StateTable<Market, Market.State> markets;
    private final List<ExchangeViewListener> listeners;
    private final MarketDataBuilder builder;

    Markets(final int partition, final List<ExchangeViewListener> listeners) {
        this.listeners = listeners;
        builder = new MarketDataBuilder(partition, (channel, packet, offset, length) -> { }, this::onLevel);
        markets = new StateTable<>(id -> new Market(id, builder), (id, market) -> market.save());
    }

    Market of(final int instrument) {
        return markets.of(instrument);
    }

    Supplier<Map<Integer, Market.State>> capture() {
        return markets.capture();
    }

    void restore(final List<Market.State> saved) {
        saved.forEach(state -> of(state.instrument()).restore(state));
    }

    void beginBehind(final long sequence, final List<VenueView.Listing> instruments) {
        builder.beginBehind(sequence);
        instruments.forEach(listing -> builder.begunWith(listing.id()));
    }

    void begunWith(final VenueView.LiveOrder order) {
        if (order.shown() > 0) {
            builder.begunWith(order.instrument(), order.orderId(), order.side(), order.price(), order.shown());
            of(order.instrument()).onBookChanged();
        }
    }

    void onRecord(final JournalRecord record) {
        builder.onRecord(record);
    }

    /** Counts each trade once: from the taker's side, or from the buyer's side in an auction or off the book. */
    static boolean counts(final OrderExecutedDecoder fill) {
        return fill.liquidity() == Liquidity.TAKER || fill.liquidity() != Liquidity.MAKER && fill.side() == Side.BUY;
    }

    void onTrade(final OrderExecutedDecoder fill, final Symbol symbol, final long timeNs) {
        final Market market = of(symbol.id());
        if (fill.liquidity() == Liquidity.OFF_BOOK) {
            market.addOffBook(fill.tradeId());
            return;
        }
        final Market.Trade trade =
            new Market.Trade(fill.tradeId(), timeNs, fill.price(), fill.quantity(), fill.side() != Side.BUY);
        market.add(trade, symbol);
        listeners.forEach(listener -> listener.onTrade(market, trade));
    }

    private void onLevel(
        final int instrument, final Side side, final long price, final long quantity, final int orders,
        final boolean isNew) {
        final Market market = of(instrument);
        final Market.Level level = new Market.Level(price, quantity, orders);
        market.onBookChanged();
        for (final ExchangeViewListener listener : listeners) {
            listener.onLevel(market, side, level, isNew);
        }
    }
}
