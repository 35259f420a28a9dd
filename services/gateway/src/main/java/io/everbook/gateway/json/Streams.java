package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.stream.FanOut;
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

/**
 * Publishes the WebSocket market data streams to their subscribers. It is used only by the gateway's thread.
 */
final class Streams implements ExchangeViewListener {
    /** The instrument id that stands for a stream of all symbols. */
    private static final int ALL = 0;
    private static final int STREAMS_MAX = 1_024;

    private final Int2ObjectHashMap<Followed> markets = new Int2ObjectHashMap<>();
    private final Set<Followed> changed = new LinkedHashSet<>();
    private final Map<String, MarketStream> ofAll = new HashMap<>();
    private final FanOut fanOut = new FanOut(System::nanoTime, this::publishBestPrices);
    private final ExchangeView exchange;
    private long tickedMs;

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

    /** Subscribes to all of the streams, or to none if one is invalid. */
    void subscribe(final WebSocketConnection socket, final List<String> names) {
        final List<Symbol> symbols = names.stream().map(this::symbolOf).toList();
        ApiError.TOO_LARGE.unless(socket.streams().size() + names.size() <= STREAMS_MAX,
            "A connection may subscribe to at most " + STREAMS_MAX + " streams.");
        for (int i = 0; i < names.size(); i++) {
            subscribe(socket, names.get(i), symbols.get(i));
        }
    }

    private void subscribe(final WebSocketConnection socket, final String name, final Symbol symbol) {
        final int instrument = symbol == null ? ALL : symbol.id();
        if (socket.streams().getOrDefault(name, instrument) != instrument) {
            // The name has moved to another instrument.
            unsubscribe(socket, List.of(name));
        }
        if (symbol != null && !markets.containsKey(instrument)) {
            markets.put(instrument, begin(symbol));
        }
        final MarketStream stream = stream(name, instrument);
        stream.add(socket, name);
        socket.streams().put(name, instrument);
        if (symbol != null) {
            Optional.ofNullable(stream.sampler(symbol, System.currentTimeMillis())).ifPresent(Sampler::repeat);
        }
    }

    private MarketStream stream(final String name, final int instrument) {
        return byKind(instrument).computeIfAbsent(StreamName.of(name).kind(), kind -> new MarketStream(fanOut, kind));
    }

    private Map<String, MarketStream> byKind(final int instrument) {
        return instrument == ALL ? ofAll : markets.get(instrument).byKind;
    }

    private Followed begin(final Symbol symbol) {
        final Followed followed = new Followed();
        followed.symbol = symbol;
        followed.publishedAt = exchange.market(symbol).changedAt();
        return followed;
    }

    /** Returns null for a stream of all symbols. */
    private Symbol symbolOf(final String name) {
        final String pair = StreamName.of(name).pair();
        final Symbol symbol = pair == null ? null : exchange.symbols().find(pair);
        ApiError.UNKNOWN_SYMBOL.unless(pair == null || symbol != null, "Invalid symbol.");
        ApiError.UNKNOWN_SYMBOL.unless(symbol == null || MarketParams.isSpot(exchange, symbol),
            "Invalid symbol. Perpetuals have no streams.");
        return symbol;
    }

    void unsubscribe(final WebSocketConnection socket, final Collection<String> names) {
        for (final String name : List.copyOf(names)) {
            final Integer instrument = socket.streams().remove(name);
            if (instrument != null) {
                stream(name, instrument).remove(socket, name);
                byKind(instrument).values().removeIf(MarketStream::isEmpty);
                if (byKind(instrument).isEmpty()) {
                    markets.remove(instrument);
                }
            }
        }
    }

    /** Runs a change of a connection's format so that it neither misses a message nor gets one twice. */
    void changeFormat(final WebSocketConnection socket, final Runnable change) {
        socket.streams().forEach((name, instrument) -> {
            stream(name, instrument).flushToSubscribers();
            stream(name, instrument).remove(socket, name);
        });
        change.run();
        socket.streams().forEach((name, instrument) -> stream(name, instrument).add(socket, name));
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
            final Symbol symbol = followed.symbol;
            publish(followed, "trade", () -> Json.object("e", "trade", "E", Json.time(trade.timeNs()),
                "s", symbol.pair(), "t", trade.id(), "p", symbol.price().of(trade.price()),
                "q", symbol.quantity().of(trade.quantity()),
                "T", Json.time(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true));
            publish(followed, "aggTrade", () -> Json.object("e", "aggTrade", "E", Json.time(trade.timeNs()),
                "s", symbol.pair(), "a", trade.id(), "p", symbol.price().of(trade.price()),
                "q", symbol.quantity().of(trade.quantity()), "f", trade.id(), "l", trade.id(),
                "T", Json.time(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true));
        }
    }

    @Override
    public void onLevel(final Market market, final Side side, final Market.Level level, final boolean isNew) {
        final Followed followed = markets.get(market.instrument());
        if (followed != null) {
            (side == Side.BUY ? followed.bids : followed.asks).put(level.price(), level);
            changed.add(followed);
            fanOut.requestRound();
        }
    }

    void flush() {
        fanOut.poll();
    }

    private void publishBestPrices() {
        for (final Followed followed : changed) {
            publish(followed, "bookTicker", () -> {
                final JsonObject best = MarketApi.best(
                    exchange, followed.symbol, Json.object("s", followed.symbol.pair()), "b", "B", "a", "A");
                final boolean isNew = !best.equals(followed.best);
                followed.best = best;
                return isNew ? Json.with(best.deepCopy(), "u", exchange.market(followed.symbol).changedAt()) : null;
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
        ofAll.forEach((kind, stream) -> {
            if (isDue(kind.hashCode(), nowMs)) {
                final JsonArray events = new JsonArray();
                exchange.symbols().all().stream().filter(symbol -> MarketParams.isSpot(exchange, symbol))
                    .forEach(symbol -> sample(stream, symbol, nowMs, events::add));
                if (!events.isEmpty()) {
                    stream.publish(events);
                }
            }
        });
        tickedMs = nowMs;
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

    /** Updates are numbered by the sequences that they cover, which are the same at every gateway. */
    private void publishDepth(final Followed followed) {
        final Symbol symbol = followed.symbol;
        final long changedAt = exchange.market(symbol).changedAt();
        if (changedAt != followed.publishedAt) {
            publish(followed, "depth", () -> Json.object("e", "depthUpdate", "E", Json.now(),
                "s", symbol.pair(), "U", followed.publishedAt + 1, "u", changedAt,
                "b", MarketApi.levels(symbol, followed.bids.values(), Integer.MAX_VALUE),
                "a", MarketApi.levels(symbol, followed.asks.values(), Integer.MAX_VALUE)));
            IntStream.of(5, 10, 20).forEach(
                levels -> publish(followed, "depth" + levels, () -> MarketApi.book(exchange, symbol, levels)));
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
