package io.everbook.gateway.state;

import io.everbook.api.JournalRecord;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.feed.MarketDataBuilder;
import io.everbook.feed.PacketSink;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentEncoder;
import io.everbook.protocol.InstrumentTermsDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Maintains the {@link Market} of every instrument. It is used only by the gateway's thread. */
final class Markets {
    private final StateTable<Market, Market.State> markets;
    private final List<ExchangeViewListener> listeners;
    private final MarketDataBuilder builder;
    private boolean reportsLevels = true;

    Markets(final int partition, final List<ExchangeViewListener> listeners) {
        this.listeners = listeners;
        builder = new MarketDataBuilder(partition, this::onPacket, this::onLevel);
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

    /** Takes the books and all that describes them from an engine. */
    void begin(final MatchingEngine engine) {
        final VenueView view = engine.venue();
        builder.beginBehind(engine.sequence(), engine.timeNs(), engine.epoch());
        view.named(NameKind.ASSET).forEach(id -> addAsset(view, id));
        for (final VenueView.Listing listing : view.instruments()) {
            addAsset(view, listing.base().id());
            addAsset(view, listing.quote().id());
            begunWith(listing, view.terms(listing.id()), view.name(NameKind.INSTRUMENT, listing.id()));
            view.forEachShown(listing.id(), this::begunWith);
        }
    }

    private void addAsset(final VenueView view, final int id) {
        builder.begunWithAsset(id, Objects.requireNonNullElse(view.name(NameKind.ASSET, id), ""), view.decimals(id));
    }

    void begunWith(final VenueView.Listing listing, final InstrumentTermsDecoder terms, final String symbol) {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[FeedInstrumentEncoder.BLOCK_LENGTH]);
        new FeedInstrumentEncoder().wrap(bytes, 0).tickSize(listing.tickSize()).lotSize(listing.lotSize())
            .minPrice(listing.minPrice()).maxPrice(listing.maxPrice()).minQuantity(listing.minQuantity())
            .maxQuantity(listing.maxQuantity()).header().instrument(listing.id());
        builder.begunWith(
            new FeedInstrumentDecoder().wrap(bytes, 0, bytes.capacity(), FeedInstrumentDecoder.SCHEMA_VERSION),
            terms, Objects.requireNonNullElse(symbol, ""), listing.state());
    }

    void begunWith(final VenueView.LiveOrder order) {
        builder.begunWith(order.instrument(), order.orderId(), order.side(), order.price(), order.shown());
        of(order.instrument()).onBookChanged();
    }

    void snapshot(final PacketSink sink) {
        builder.snapshot(FeedChannel.ORDERS, sink);
    }

    /** Stops reporting the changes of levels, which only FIX and JSON need. */
    void omitLevels() {
        reportsLevels = false;
    }

    private void onPacket(final FeedChannel channel, final DirectBuffer packet, final int offset, final int length) {
        for (int i = 0; channel == FeedChannel.ORDERS && i < listeners.size(); i++) {
            listeners.get(i).onOrdersPacket(packet, offset, length);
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
        if (!reportsLevels) {
            return;
        }
        final Market market = of(instrument);
        final Market.Level level = new Market.Level(price, quantity, orders);
        market.onBookChanged();
        for (final ExchangeViewListener listener : listeners) {
            listener.onLevel(market, side, level, isNew);
        }
    }
}
