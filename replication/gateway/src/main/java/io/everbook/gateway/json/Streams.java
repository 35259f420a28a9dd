package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.venue.Decision;
import io.everbook.gateway.venue.Execution;
import io.everbook.gateway.venue.Market;
import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.Symbol;
import io.everbook.gateway.venue.Venue;
import io.everbook.gateway.venue.VenueListener;
import io.everbook.protocol.Side;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Who follows what over WebSocket: markets by the names of their streams, and sessions by their owners.
 */
final class Streams implements VenueListener {
    private static final Pattern NAME =
        Pattern.compile("([a-z0-9._-]+)@(trade|bookTicker|depth(5|10|20)?)(@100ms|@1000ms)?");
    private static final int STREAMS_MAX = 1_024;
    private static final Market.Level GONE = new Market.Level(0, 0);

    private final Int2ObjectHashMap<Followed> markets = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Set<Socket>> owners = new Int2ObjectHashMap<>();
    private final Set<Followed> changed = new LinkedHashSet<>();
    private final Venue venue;

    /** A market that has followers, and what they weren't told yet. */
    private static final class Followed {
        private final Map<String, Set<Socket>> byStream = new HashMap<>();
        private final Map<Long, Market.Level> bids = new TreeMap<>(Comparator.reverseOrder());
        private final Map<Long, Market.Level> asks = new TreeMap<>();
        private Symbol symbol;
        private long toldAt;
        private JsonObject best;
    }

    Streams(final Venue venue) {
        this.venue = venue;
    }

    /** All of them, or none. */
    void subscribe(final Socket socket, final List<String> names) {
        final List<Symbol> symbols = names.stream().map(this::symbolOf).toList();
        Fault.TOO_LARGE.unless(socket.streams().size() + names.size() <= STREAMS_MAX,
            "A connection follows up to " + STREAMS_MAX + " streams.");
        for (int i = 0; i < names.size(); i++) {
            final Symbol symbol = symbols.get(i);
            final Followed followed = markets.computeIfAbsent(symbol.id(), (IntFunction<Followed>) id -> begin(symbol));
            followed.byStream.computeIfAbsent(names.get(i), name -> new LinkedHashSet<>()).add(socket);
            socket.streams().put(names.get(i), symbol.id());
        }
    }

    private Followed begin(final Symbol symbol) {
        final Followed followed = new Followed();
        followed.symbol = symbol;
        followed.toldAt = venue.market(symbol).changedAt();
        return followed;
    }

    private Symbol symbolOf(final String name) {
        final Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw Fault.MALFORMED.of("There is no stream " + Memo.printable(name) + ".");
        }
        final Symbol symbol = venue.symbols().find(parts.group(1).toUpperCase(Locale.ROOT));
        Fault.UNKNOWN_SYMBOL.unless(symbol != null, "Invalid symbol.");
        return symbol;
    }

    void unsubscribe(final Socket socket, final Collection<String> names) {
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

    /** A connection follows one session. */
    JsonObject follow(final Socket socket, final Call.Customer customer) {
        unfollow(socket);
        socket.follows(customer);
        owners.computeIfAbsent(customer.session(), (IntFunction<Set<Socket>>) id -> new LinkedHashSet<>()).add(socket);
        return Json.object("subscriptionId", 0);
    }

    void unfollow(final Socket socket) {
        if (socket.follows() != null) {
            final Set<Socket> sockets = owners.get(socket.follows().session());
            if (sockets.remove(socket) && sockets.isEmpty()) {
                owners.remove(socket.follows().session());
            }
            socket.follows(null);
        }
    }

    @Override
    public void onDecision(final Decision decision) {
        if (owners.isEmpty()) {
            return;
        }
        final Map<Integer, Set<Symbol>> touched = new HashMap<>();
        for (final Execution execution : decision.executions()) {
            final int session = execution.order().session();
            if (owners.containsKey(session) && execution.order().symbol().isNamed()) {
                tell(session, OrderShapes.report(execution, decision.timeNs()));
                touched.computeIfAbsent(session, first -> new HashSet<>()).add(execution.order().symbol());
            }
        }
        touched.forEach((session, symbols) -> tellBalances(session, symbols, Json.ms(decision.timeNs())));
    }

    private void tellBalances(final int session, final Set<Symbol> symbols, final long timeMs) {
        final Collection<AccountApi.Balance> balances =
            AccountApi.balances(venue, venue.view().session(session).account(), symbols);
        if (!balances.isEmpty()) {
            tell(session, Json.object("e", "outboundAccountPosition", "E", timeMs, "u", timeMs, "B", Json.array(
                balances.stream().map(each -> Json.object("a", each.asset(), "f", each.free(), "l", each.locked())))));
        }
    }

    private void tell(final int session, final JsonObject event) {
        final String text = Json.object("subscriptionId", 0, "event", event).toString();
        owners.get(session).forEach(socket -> socket.send(text));
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        final Followed followed = markets.get(market.instrument());
        if (followed != null) {
            final Symbol symbol = followed.symbol;
            tell(followed, "trade", () -> Json.object("e", "trade", "E", Json.ms(trade.timeNs()), "s", symbol.pair(),
                "t", trade.id(), "p", symbol.price().of(trade.price()), "q", symbol.quantity().of(trade.quantity()),
                "T", Json.ms(trade.timeNs()), "m", trade.isBuyerMaker(), "M", true));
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

    /** Best prices are told at once. */
    void flush() {
        for (final Followed followed : changed) {
            tell(followed, "bookTicker", () -> {
                final JsonObject best = MarketApi.best(
                    venue, followed.symbol, Json.object("s", followed.symbol.pair()), "b", "B", "a", "A");
                final boolean isNew = !best.equals(followed.best);
                followed.best = best;
                return isNew ? Json.with(best.deepCopy(), "u", venue.market(followed.symbol).changedAt()) : null;
            });
        }
        changed.clear();
    }

    /** Updates are numbered by the sequences that they cover, which are the same at every gateway. */
    void tick() {
        for (final Followed followed : markets.values()) {
            final Symbol symbol = followed.symbol;
            final long changedAt = venue.market(symbol).changedAt();
            if (changedAt != followed.toldAt) {
                tell(followed, "depth", () -> Json.object("e", "depthUpdate", "E", System.currentTimeMillis(),
                    "s", symbol.pair(), "U", followed.toldAt + 1, "u", changedAt,
                    "b", MarketApi.levels(symbol, followed.bids, Integer.MAX_VALUE),
                    "a", MarketApi.levels(symbol, followed.asks, Integer.MAX_VALUE)));
                IntStream.of(5, 10, 20).forEach(
                    levels -> tell(followed, "depth" + levels, () -> MarketApi.book(venue, symbol, levels)));
                followed.toldAt = changedAt;
                followed.bids.clear();
                followed.asks.clear();
            }
        }
    }

    /** The event is made once, and only if somebody follows; it may be null. */
    private static void tell(final Followed followed, final String kind, final Supplier<JsonObject> event) {
        String text = null;
        for (final Map.Entry<String, Set<Socket>> stream : followed.byStream.entrySet()) {
            if (stream.getKey().split("@")[1].equals(kind)) {
                text = text == null ? Objects.toString(event.get(), "") : text;
                for (final Socket socket : text.isEmpty() ? Set.<Socket>of() : stream.getValue()) {
                    socket.send(socket.isCombined()
                        ? "{\"stream\":\"" + stream.getKey() + "\",\"data\":" + text + '}' : text);
                }
            }
        }
    }
}
