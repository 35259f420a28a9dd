package io.everbook.gateway.state;

import io.everbook.api.JournalRecord;
import io.everbook.engine.VenueView;
import io.everbook.feed.MarketDataBuilder;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedLevelDecoder;
import io.everbook.protocol.FeedPacketDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Side;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.List;
import java.util.function.IntFunction;

/**
 * Maintains the {@link Market} of every instrument. It is used only by the gateway's thread.
 */
final class Markets {
    private static final int PACKET_HEADER = MessageHeaderDecoder.ENCODED_LENGTH + FeedPacketDecoder.BLOCK_LENGTH;

    private final Int2ObjectHashMap<Market> markets = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedLevelDecoder level = new FeedLevelDecoder();
    private final List<ExchangeViewListener> listeners;
    private final MarketDataBuilder builder;

    Markets(final int partition, final List<ExchangeViewListener> listeners) {
        this.listeners = listeners;
        builder = new MarketDataBuilder(partition, this::onPacket);
    }

    Market of(final int instrument) {
        return markets.computeIfAbsent(instrument, (IntFunction<Market>) Market::new);
    }

    List<Market.State> save() {
        return markets.values().stream().map(Market::save).toList();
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
            final Market market = of(order.instrument());
            final Market.Level before = market.side(order.side()).getOrDefault(order.price(), new Market.Level(0, 0));
            final long sum = before.quantity() + order.shown();
            market.set(builder.sequence(), order.side(), order.price(),
                new Market.Level(sum < 0 ? Long.MAX_VALUE : sum, before.orders() + 1));
        }
    }

    void onRecord(final JournalRecord record) {
        builder.onRecord(record);
    }

    /** Counts each trade once: from the taker's side, or from the buyer's side in an auction. */
    void onExecution(final Execution execution, final long timeNs) {
        final Fill fill = execution.fill();
        final boolean buys = execution.order().terms().side() == Side.BUY;
        if (execution.kind() == Execution.Kind.TRADED
            && (fill.liquidity() == Liquidity.TAKER || fill.liquidity() == Liquidity.AUCTION && buys)) {
            final Symbol symbol = execution.order().symbol();
            final Market market = of(symbol.id());
            final Market.Trade trade = new Market.Trade(fill.tradeId(), timeNs, fill.price(), fill.quantity(), !buys);
            market.add(trade, symbol);
            listeners.forEach(listener -> listener.onTrade(market, trade));
        } else if (fill != null && fill.liquidity() == Liquidity.OFF_BOOK && buys) {
            of(execution.order().symbol().id()).addOffBook(fill.tradeId());
        }
    }

    private void onPacket(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        int at = offset + PACKET_HEADER;
        while (channel == FeedChannel.LEVELS && at < offset + length) {
            if (header.wrap(buffer, at).templateId() == FeedLevelDecoder.TEMPLATE_ID) {
                onLevel(level.wrapAndApplyHeader(buffer, at, header));
            }
            at += MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        }
    }

    private void onLevel(final FeedLevelDecoder message) {
        final Market market = of(message.header().instrument());
        final Market.Level now = message.orders() == 0 ? null : new Market.Level(message.quantity(), message.orders());
        final Market.Level before = market.set(builder.sequence(), message.side(), message.price(), now);
        for (final ExchangeViewListener listener : listeners) {
            listener.onLevel(market, message.side(), message.price(), now, before);
        }
    }
}
