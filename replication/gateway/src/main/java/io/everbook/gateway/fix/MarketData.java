package io.everbook.gateway.fix;

import io.everbook.engine.VenueView;
import io.everbook.gateway.venue.Market;
import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.Symbol;
import io.everbook.gateway.venue.Venue;
import io.everbook.gateway.venue.VenueListener;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import org.agrona.collections.Int2ObjectHashMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Books by price, trades and states. A reader that doesn't keep up is dropped.
 */
final class MarketData extends PassingService implements VenueListener {
    private static final int SUBSCRIPTIONS_MAX = 1_000;
    private static final int LEVELS_MAX = 5_000;
    private static final int ENTRIES_MAX = 100;

    private final Int2ObjectHashMap<Subscription> subscriptions = new Int2ObjectHashMap<>();
    private final Venue venue;
    private Subscription changing;
    private Body entries = new Body();
    private int entryCount;

    /** With a depth, each change brings a whole snapshot, ten times a second at most. */
    private static final class Subscription {
        private String request;
        private Symbol symbol;
        private String types;
        private int depth;
        private long toldAt;
    }

    MarketData(final Connection connection, final Venue venue) {
        super(connection);
        this.venue = venue;
    }

    @Override
    public void onRequest(final char type, final Message request) throws FieldNotFound, UnsupportedMessageType {
        switch (type) {
            case 'V' -> onMarketDataRequest(request, Memo.printable(request.getString(Tags.MD_REQ_ID)));
            case 'x' -> list(request);
            default -> throw new UnsupportedMessageType();
        }
    }

    private void onMarketDataRequest(final Message request, final String id) throws FieldNotFound {
        final char kind = request.getChar(Tags.SUBSCRIPTION_REQUEST_TYPE);
        final String types = String.join("", values(request, Tags.NO_MD_ENTRY_TYPES, Tags.MD_ENTRY_TYPE));
        final List<Symbol> symbols =
            values(request, Tags.NO_RELATED_SYM, Tags.SYMBOL).stream().map(venue.symbols()::find).distinct().toList();
        final int depth = request.getInt(Tags.MARKET_DEPTH);
        sendEntries();
        if (kind == '2') {
            subscriptions.values().stream().filter(each -> each.request.equals(id)).map(each -> each.symbol.id())
                .toList().forEach(subscriptions::remove);
        } else if (symbols.isEmpty() || symbols.stream().anyMatch(Objects::isNull)) {
            reject(id, '0', "unknown Symbol (55)");
        } else if (depth < 0 || depth > LEVELS_MAX) {
            reject(id, '5', "MarketDepth (264) is from 0 to " + LEVELS_MAX);
        } else if (!types.matches("[012]+")) {
            reject(id, '8', "MDEntryType (269) is 0, 1 or 2");
        } else if ("N".equals(request.getOptionalString(Tags.AGGREGATED_BOOK).orElse(""))) {
            reject(id, '7', "books are by price");
        } else if (subscriptions.size() + symbols.size() > SUBSCRIPTIONS_MAX) {
            reject(id, '2', "a connection has up to " + SUBSCRIPTIONS_MAX + " instruments");
        } else {
            final boolean isWhole = depth == 0 && "0".equals(request.getOptionalString(Tags.MD_UPDATE_TYPE).orElse(""));
            symbols.forEach(symbol -> subscribe(id, symbol, types, isWhole ? LEVELS_MAX : depth, kind == '1'));
        }
    }

    private static List<String> values(final Message request, final int group, final int tag) {
        return request.getGroups(group).stream().map(each -> each.getOptionalString(tag).orElse("")).toList();
    }

    private void reject(final String id, final char code, final String text) {
        send('Y', new Body().add(Tags.MD_REQ_ID, id).add(Tags.MD_REQ_REJ_REASON, code).add(Tags.TEXT, text).toString());
    }

    private void subscribe(
        final String id, final Symbol symbol, final String types, final int depth, final boolean goesOn) {
        final Subscription subscription = new Subscription();
        subscription.request = id;
        subscription.symbol = symbol;
        subscription.types = types;
        subscription.depth = depth;
        snapshot(subscription);
        if (goesOn) {
            subscriptions.put(symbol.id(), subscription);
            onState(symbol, venue.view().instrument(symbol.id()).state(), StateReason.NOT_TOLD);
        }
    }

    private void snapshot(final Subscription to) {
        final Market market = venue.market(to.symbol);
        final Body levels = new Body();
        int count = 0;
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            int left = to.types.indexOf(entryType(side)) < 0 ? 0 : to.depth == 0 ? Integer.MAX_VALUE : to.depth;
            for (final var each = market.side(side).entrySet().iterator(); left-- > 0 && each.hasNext(); count++) {
                final Map.Entry<Long, Market.Level> level = each.next();
                level(levels.add(Tags.MD_ENTRY_TYPE, entryType(side)), to.symbol, level.getKey(), level.getValue());
            }
        }
        to.toldAt = market.changedAt();
        send('W', new Body().add(Tags.MD_REQ_ID, to.request).add(Tags.SYMBOL, to.symbol.name())
            .add(Tags.NO_MD_ENTRIES, count) + levels.toString());
    }

    private static void level(final Body body, final Symbol symbol, final long price, final Market.Level level) {
        body.add(Tags.MD_ENTRY_PX, symbol.price(), price);
        if (level != null) {
            body.add(Tags.MD_ENTRY_SIZE, symbol.quantity(), level.quantity())
                .add(Tags.NUMBER_OF_ORDERS, level.orders());
        }
    }

    private static char entryType(final Side side) {
        return side == Side.BUY ? '0' : '1';
    }

    @Override
    public void onLevel(
        final Market market, final Side side, final long price, final Market.Level level, final Market.Level before) {
        final Subscription to = subscriptions.get(market.instrument());
        if (to != null && to.depth == 0 && to.types.indexOf(entryType(side)) >= 0) {
            level(entry(to, level == null ? '2' : before == null ? '0' : '1', entryType(side))
                .add(Tags.SYMBOL, to.symbol.name()), to.symbol, price, level);
        }
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        final Subscription to = subscriptions.get(market.instrument());
        if (to != null && to.types.contains("2")) {
            entry(to, '0', '2').add(Tags.MD_ENTRY_ID, trade.id()).add(Tags.SYMBOL, to.symbol.name())
                .add(Tags.MD_ENTRY_PX, to.symbol.price(), trade.price())
                .add(Tags.MD_ENTRY_SIZE, to.symbol.quantity(), trade.quantity());
        }
    }

    private Body entry(final Subscription to, final char action, final char type) {
        if (to != changing || entryCount == ENTRIES_MAX) {
            sendEntries();
        }
        changing = to;
        entryCount++;
        connection.wake();
        return entries.add(Tags.MD_UPDATE_ACTION, action).add(Tags.MD_ENTRY_TYPE, type);
    }

    private void sendEntries() {
        if (entryCount > 0) {
            send('X', new Body().add(Tags.MD_REQ_ID, changing.request).add(Tags.NO_MD_ENTRIES, entryCount)
                + entries.toString());
            entries = new Body();
            entryCount = 0;
        }
    }

    @Override
    public void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
        if (subscriptions.containsKey(symbol.id())) {
            sendEntries();
            send('f', new Body().add(Tags.SYMBOL, symbol.name()).add(Tags.SECURITY_TRADING_STATUS, switch (state) {
                case CONTINUOUS, POST_ONLY, LIMIT_ONLY -> 17;
                case HALTED, CANCEL_ONLY -> 2;
                case CLOSED -> 18;
                default -> 21;
            }).add(Tags.TEXT, reason == StateReason.NOT_TOLD ? state.name() : state + " " + reason).toString());
        }
    }

    private void list(final Message request) throws FieldNotFound {
        final int type = request.getInt(Tags.SECURITY_LIST_REQUEST_TYPE);
        final Symbol named = venue.symbols().find(request.getOptionalString(Tags.SYMBOL).orElse(""));
        final List<Symbol> symbols = type == 4 || type == 0 && !request.isSetField(Tags.SYMBOL) ? venue.symbols().all()
            : type == 0 && named != null ? List.of(named) : List.of();
        final Body body = new Body().add(Tags.SECURITY_REQ_ID, Memo.printable(request.getString(Tags.SECURITY_REQ_ID)))
            .add(Tags.SECURITY_RESPONSE_ID, venue.sequence())
            .add(Tags.SECURITY_REQUEST_RESULT, type != 0 && type != 4 ? 1 : symbols.isEmpty() ? 2 : 0)
            .add(Tags.NO_RELATED_SYM, symbols.isEmpty() ? null : Integer.toString(symbols.size()));
        for (final Symbol symbol : symbols) {
            final VenueView.Listing listing = venue.view().instrument(symbol.id());
            body.add(Tags.SYMBOL, symbol.name()).add(Tags.CURRENCY, symbol.quote())
                .add(Tags.ROUND_LOT, symbol.quantity(), listing.lotSize())
                .add(Tags.MIN_TRADE_VOL, symbol.quantity(), Math.max(listing.lotSize(), listing.minQuantity()))
                .add(Tags.TEXT, "tick " + symbol.price().format(listing.tickSize()));
        }
        send('y', body.toString());
    }

    @Override
    public void tick(final long nowNs) {
        for (final Subscription each : subscriptions.values()) {
            if (each.depth > 0 && !each.types.equals("2") && each.toldAt != venue.market(each.symbol).changedAt()) {
                snapshot(each);
            }
        }
    }

    @Override
    public boolean pump() {
        if (connection.wire().isSlow()) {
            connection.refuse("market data isn't read fast enough");
        }
        sendEntries();
        return false;
    }
}
