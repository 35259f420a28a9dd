package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.stream.FanOut;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.protocol.Side;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Publishes the WebSocket market data streams to their subscribers. It is used only by the gateway's thread. */
final class Streams implements ExchangeViewListener {
    // These instrument ids stand for the streams of all symbols.
    private static final int ALL_SPOT = 0;
    private static final int ALL_FUTURES = -1;
    private static final int STREAMS_MAX = 1_024;

    private final Int2ObjectHashMap<Followed> markets = new Int2ObjectHashMap<>();
    private final Set<Followed> changed = new LinkedHashSet<>();
    private final Map<Integer, Map<String, MarketStream>> ofAll =
        Map.of(ALL_SPOT, new HashMap<>(), ALL_FUTURES, new HashMap<>());
    private final FanOut fanOut = new FanOut();
    private final ExchangeView exchange;
    private long tickedMs;

    /** A stream as a client has named it. The alias is null unless it names a perpetual by its pair. */
    record Subscription(String name, int instrument, String kind, String alias) {
    }

    /** A market that has subscribers, with the changes that are not published yet. */
    private static final class Followed {
        private final Map<String, MarketStream> byKind = new HashMap<>();
        private final Map<Long, Market.Level> bids = new TreeMap<>(Comparator.reverseOrder());
        private final Map<Long, Market.Level> asks = new TreeMap<>();
        private Symbol symbol;
        private long publishedAt;
        private JsonObject best;
    }

    Streams(final ExchangeView exchange) {
        this.exchange = exchange;
    }

    /** Returns what the names mean on a connection, or throws if it cannot subscribe to all of them. */
    List<Subscription> resolve(final WebSocketConnection socket, final List<String> names) {
        final List<Subscription> resolved = names.stream().map(name -> resolve(name, socket.isFutures())).toList();
        ApiError.TOO_LARGE.unless(socket.streams().size() + names.size() <= STREAMS_MAX,
            "A connection may subscribe to at most " + STREAMS_MAX + " streams.");
        return resolved;
    }

    private Subscription resolve(final String name, final boolean isFuturesPath) {
        final StreamName parts = StreamName.of(name);
        final boolean isFutures = isFuturesPath || parts.isOnlyOfFutures();
        if (parts.pair() == null) {
            return new Subscription(name, isFutures ? ALL_FUTURES : ALL_SPOT, parts.kind(), null);
        }
        final Symbol symbol =
            isFutures ? exchange.symbols().findPerpetual(parts.pair()) : exchange.symbols().find(parts.pair());
        ApiError.UNKNOWN_SYMBOL.unless(symbol != null && symbol.isNamed(),
            "Invalid symbol." + (isFutures ? " There is no perpetual " + Memo.printable(parts.pair()) + "." : ""));
        return new Subscription(name, symbol.id(), parts.kind(),
            symbol.equals(exchange.symbols().of(symbol.id())) ? null : symbol.pair());
    }

    void subscribe(final WebSocketConnection socket, final Subscription subscription) {
        final int instrument = subscription.instrument();
        final Symbol symbol = ofAll.containsKey(instrument) ? null : exchange.symbols().of(instrument);
        if (!subscription.equals(socket.streams().get(subscription.name()))) {
            // The name may have moved to another instrument.
            unsubscribe(socket, List.of(subscription.name()));
            if (symbol != null && !markets.containsKey(instrument)) {
                markets.put(instrument, begin(symbol));
            }
            stream(subscription).add(socket, subscription);
            socket.streams().put(subscription.name(), subscription);
        }
        if (symbol != null) {
            Optional.ofNullable(stream(subscription).sampler(symbol, System.currentTimeMillis()))
                .ifPresent(Sampler::repeat);
        }
    }

    private MarketStream stream(final Subscription subscription) {
        return byKind(subscription).computeIfAbsent(subscription.kind(), kind -> new MarketStream(fanOut, kind));
    }

    private Map<String, MarketStream> byKind(final Subscription subscription) {
        final int instrument = subscription.instrument();
        return ofAll.containsKey(instrument) ? ofAll.get(instrument) : markets.get(instrument).byKind;
    }

    private Followed begin(final Symbol symbol) {
        final Followed followed = new Followed();
        followed.symbol = symbol;
        followed.publishedAt = exchange.market(symbol).changedAt();
        return followed;
    }

    void unsubscribe(final WebSocketConnection socket, final Collection<String> names) {
        for (final String name : List.copyOf(names)) {
            final Subscription subscription = socket.streams().remove(name);
            if (subscription != null) {
                stream(subscription).remove(socket, subscription);
                byKind(subscription).values().removeIf(MarketStream::isEmpty);
                if (byKind(subscription).isEmpty()) {
                    markets.remove(subscription.instrument());
                }
            }
        }
    }

    /** Runs a change of a connection's format so that it neither misses a message nor gets one twice. */
    void changeFormat(final WebSocketConnection socket, final Runnable change) {
        socket.streams().values().forEach(each -> stream(each).remove(socket, each));
        change.run();
        socket.streams().values().forEach(each -> stream(each).add(socket, each));
    }

    @Override
    public void onSymbol(final Symbol symbol) {
        if (markets.containsKey(symbol.id())) {
            markets.get(symbol.id()).symbol = symbol;
        }
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        final Followed followed = markets.get(market.instrument());
        if (followed != null) {
            publish(followed, "trade", () -> MarketEvents.trade(followed.symbol, trade));
            publish(followed, "aggTrade", () -> MarketEvents.aggregateTrade(followed.symbol, trade));
        }
    }

    @Override
    public void onDecision(final Decision decision) {
        for (final ExtensionReport report : decision.events()) {
            if (report.event() instanceof PerpetualEvent.LiquidationTraded trade && !trade.deleveraging()) {
                final Symbol symbol = exchange.symbols().of(trade.instrument());
                if (markets.containsKey(symbol.id())) {
                    publish(markets.get(symbol.id()), StreamName.LIQUIDATIONS,
                        () -> MarketEvents.liquidation(symbol, trade, decision.timeNs()));
                }
                final MarketStream all = ofAll.get(ALL_FUTURES).get(StreamName.LIQUIDATIONS);
                if (all != null && symbol.isNamed()) {
                    all.publish(MarketEvents.liquidation(exchange.symbols().listed(symbol), trade, decision.timeNs()));
                }
            }
        }
    }

    @Override
    public void onLevel(final Market market, final Side side, final Market.Level level, final boolean isNew) {
        final Followed followed = markets.get(market.instrument());
        if (followed != null) {
            (side == Side.BUY ? followed.bids : followed.asks).put(level.price(), level);
            changed.add(followed);
        }
    }

    void flush() {
        if (!changed.isEmpty()) {
            publishBestPrices();
        }
        fanOut.flush();
    }

    void close() {
        fanOut.close();
    }

    private void publishBestPrices() {
        for (final Followed followed : changed) {
            publish(followed, "bookTicker", () -> {
                final JsonObject best = MarketEvents.best(exchange, followed.symbol);
                final boolean isNew = !best.equals(followed.best);
                followed.best = best;
                return isNew ? MarketEvents.bookTicker(exchange, followed.symbol, best) : null;
            });
        }
        changed.clear();
    }

    void tick() {
        final long nowMs = System.currentTimeMillis();
        for (final Followed followed : markets.values()) {
            publishDepth(followed);
            if (isDue(followed.symbol.id(), nowMs)) {
                followed.byKind.values().forEach(stream -> sample(stream, followed.symbol, nowMs, stream::publish));
            }
        }
        ofAll.forEach((scope, byKind) -> byKind.forEach((kind, stream) -> {
            if (isDue(kind.hashCode(), nowMs)) {
                final JsonArray events = sampleAll(stream, scope == ALL_FUTURES, nowMs);
                if (StreamName.ALL_BOOK_TICKERS.equals(kind)) {
                    events.forEach(stream::publish);
                } else if (!events.isEmpty()) {
                    stream.publish(events);
                }
            }
        }));
        tickedMs = nowMs;
        fanOut.flush();
    }

    private JsonArray sampleAll(final MarketStream stream, final boolean isFutures, final long nowMs) {
        final JsonArray events = new JsonArray();
        for (final Symbol symbol : exchange.symbols().all()) {
            if (exchange.isPerpetual(symbol.id()) == isFutures) {
                sample(stream, exchange.symbols().listed(symbol), nowMs, events::add);
            }
        }
        return events;
    }

    /** Is true once a second, in a tenth that depends on the key, so that the work is spread over the ticks. */
    private boolean isDue(final int key, final long nowMs) {
        final long phaseMs = Sampler.CLOSE_DELAY_MS + Math.floorMod(key, 10) * Candles.SECOND / 10;
        return (nowMs - phaseMs) / Candles.SECOND != (tickedMs - phaseMs) / Candles.SECOND;
    }

    private void sample(
        final MarketStream stream, final Symbol symbol, final long nowMs, final Consumer<JsonElement> events) {
        final Sampler sampler = stream.sampler(symbol, nowMs);
        if (sampler != null) {
            sampler.sample(exchange, symbol, nowMs, events);
        }
    }

    private void publishDepth(final Followed followed) {
        final Symbol symbol = followed.symbol;
        final long changedAt = exchange.market(symbol).changedAt();
        if (changedAt != followed.publishedAt) {
            publish(followed, "depth", () -> MarketEvents.depth(exchange, symbol, followed.publishedAt,
                MarketApi.levels(symbol, followed.bids.values(), Integer.MAX_VALUE),
                MarketApi.levels(symbol, followed.asks.values(), Integer.MAX_VALUE)));
            IntStream.of(5, 10, 20).forEach(levels -> publish(followed, "depth" + levels,
                () -> MarketEvents.partialDepth(exchange, symbol, followed.publishedAt, levels)));
            followed.publishedAt = changedAt;
            followed.bids.clear();
            followed.asks.clear();
        }
    }

    /** The event is built once, and only if it has a subscriber. The supplier returns null to publish nothing. */
    private static void publish(final Followed followed, final String kind, final Supplier<JsonObject> supplier) {
        final MarketStream stream = followed.byKind.get(kind);
        final JsonObject event = stream == null ? null : supplier.get();
        if (event != null) {
            stream.publish(event);
        }
    }
}
