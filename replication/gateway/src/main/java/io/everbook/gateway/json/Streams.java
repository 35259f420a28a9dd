package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Side;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Publishes the WebSocket market data streams to their subscribers. It is used only by the gateway's thread.
 */
final class Streams implements ExchangeViewListener {
    private static final Pattern NAME =
        Pattern.compile("([a-z0-9._-]+)@(trade|bookTicker|depth(5|10|20)?)(@100ms|@1000ms)?");
    private static final int STREAMS_MAX = 1_024;
    private static final Market.Level GONE = new Market.Level(0, 0);

    private final Int2ObjectHashMap<Followed> markets = new Int2ObjectHashMap<>();
    private final Set<Followed> changed = new LinkedHashSet<>();
    private final ExchangeView exchange;

    /** A market that has subscribers, with the changes that are not published yet. */
    private static final class Followed {
        private final Map<String, Set<WebSocketConnection>> byStream = new HashMap<>();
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
            final Symbol symbol = symbols.get(i);
            if (socket.streams().getOrDefault(names.get(i), symbol.id()) != symbol.id()) {
                // The name has moved to another instrument.
                unsubscribe(socket, List.of(names.get(i)));
            }
            final Followed followed = markets.computeIfAbsent(symbol.id(), (IntFunction<Followed>) id -> begin(symbol));
            followed.byStream.computeIfAbsent(names.get(i), name -> new LinkedHashSet<>()).add(socket);
            socket.streams().put(names.get(i), symbol.id());
        }
    }

    private Followed begin(final Symbol symbol) {
        final Followed followed = new Followed();
        followed.symbol = symbol;
        followed.publishedAt = exchange.market(symbol).changedAt();
        return followed;
    }

    private Symbol symbolOf(final String name) {
        final Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw ApiError.MALFORMED.of("There is no stream " + Memo.printable(name) + ".");
        }
        final Symbol symbol = exchange.symbols().find(parts.group(1).toUpperCase(Locale.ROOT));
        ApiError.UNKNOWN_SYMBOL.unless(symbol != null, "Invalid symbol.");
        return symbol;
    }

    void unsubscribe(final WebSocketConnection socket, final Collection<String> names) {
        for (final String name : List.copyOf(names)) {
            final Integer instrument = socket.streams().remove(name);
            if (instrument != null) {
                final Followed followed = markets.get(instrument);
                followed.byStream.get(name).remove(socket);
                followed.byStream.values().removeIf(Set::isEmpty);
                if (followed.byStream.isEmpty()) {
                    markets.remove(instrument);
                }
            }
        }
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
        }
    }

    @Override
    public void onLevel(
        final Market market, final Side side, final long price, final Market.Level level, final Market.Level before) {
        final Followed followed = markets.get(market.instrument());
        if (followed != null) {
            (side == Side.BUY ? followed.bids : followed.asks).put(price, level == null ? GONE : level);
            changed.add(followed);
        }
    }

    /** Best prices are published at once. */
    void flush() {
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

    /** Updates are numbered by the sequences that they cover, which are the same at every gateway. */
    void tick() {
        for (final Followed followed : markets.values()) {
            final Symbol symbol = followed.symbol;
            final long changedAt = exchange.market(symbol).changedAt();
            if (changedAt != followed.publishedAt) {
                publish(followed, "depth", () -> Json.object("e", "depthUpdate", "E", Json.now(),
                    "s", symbol.pair(), "U", followed.publishedAt + 1, "u", changedAt,
                    "b", MarketApi.levels(symbol, followed.bids, Integer.MAX_VALUE),
                    "a", MarketApi.levels(symbol, followed.asks, Integer.MAX_VALUE)));
                IntStream.of(5, 10, 20).forEach(
                    levels -> publish(followed, "depth" + levels, () -> MarketApi.book(exchange, symbol, levels)));
                followed.publishedAt = changedAt;
                followed.bids.clear();
                followed.asks.clear();
            }
        }
    }

    /** The event is built once, and only if it has a subscriber. The supplier returns null to publish nothing. */
    private static void publish(final Followed followed, final String kind, final Supplier<JsonObject> supplier) {
        final List<String> names =
            followed.byStream.keySet().stream().filter(name -> name.split("@")[1].equals(kind)).toList();
        final JsonObject event = names.isEmpty() ? null : supplier.get();
        if (event == null) {
            return;
        }
        final Map<Boolean, String> texts = new HashMap<>();
        for (final String name : names) {
            for (final WebSocketConnection socket : followed.byStream.get(name)) {
                final String text = texts.computeIfAbsent(socket.usesMicros(), micros -> Json.text(event, micros));
                socket.send(socket.isCombined() ? "{\"stream\":\"" + name + "\",\"data\":" + text + '}' : text);
            }
        }
    }
}
