package io.everbook.gateway.fix;

import io.everbook.engine.VenueView;
import io.everbook.gateway.fix.FixRequestMetrics.Rejection;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import org.agrona.collections.Int2ObjectHashMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The market data service of one connection: books by price, trades, states and the security list. Messages are sent at
 * the pace at which the subscriber reads them. It is used by the gateway's thread.
 */
final class MarketData extends TransientService implements ExchangeViewListener {
    private static final int SUBSCRIPTIONS_PER_SYMBOL = 16;
    private static final int SECURITY_TYPE = 167;
    private static final int DEPTH_MAX = 5_000;
    private static final int BYTES_PER_CYCLE = 256 * 1_024;

    private final Map<String, List<BookSubscription>> byRequest = new HashMap<>();
    private final Int2ObjectHashMap<List<BookSubscription>> byInstrument = new Int2ObjectHashMap<>();
    private final MarketDataQueue queue = new MarketDataQueue(this::send);
    private final ExchangeView exchange;
    private final TradingStatus status;
    private final OutputMeter meter;
    private int bytesInCycle;

    MarketData(final FixConnection connection, final ExchangeView exchange) {
        super(connection);
        this.exchange = exchange;
        status = new TradingStatus(exchange, this::enqueue);
        meter = new OutputMeter(connection.channel());
    }

    @Override
    public void onRequest(final char type, final Message request) throws FieldNotFound, UnsupportedMessageType {
        final long receivedNs = System.nanoTime();
        final Rejection rejection = switch (type) {
            case 'V' -> onMarketDataRequest(request, Memo.printable(request.getString(Tags.MD_REQ_ID)));
            case 'x' -> onSecurityListRequest(request);
            case 'e' -> status.onSecurityRequest(request);
            case 'g' -> status.onSessionRequest(request);
            default -> throw new UnsupportedMessageType();
        };
        drain();
        onQueued();
        connection.metrics().record(type, receivedNs, rejection);
    }

    private Rejection onMarketDataRequest(final Message request, final String id) throws FieldNotFound {
        final char kind = request.getChar(Tags.SUBSCRIPTION_REQUEST_TYPE);
        final String types = String.join("", values(request, Tags.NO_MD_ENTRY_TYPES, Tags.MD_ENTRY_TYPE));
        final List<Symbol> symbols =
            values(request, Tags.NO_RELATED_SYM, Tags.SYMBOL).stream().map(exchange.symbols()::find).distinct()
                .toList();
        final int depth = request.getInt(Tags.MARKET_DEPTH);
        if (kind == '2') {
            return unsubscribe(id);
        } else if (byRequest.containsKey(id)) {
            return reject(id, "1", Rejection.DUPLICATE_REQUEST_ID, "MDReqID (262) is in use");
        } else if (symbols.isEmpty() || symbols.stream().anyMatch(Objects::isNull)) {
            return reject(id, "0", Rejection.UNKNOWN_SYMBOL, "unknown Symbol (55)");
        } else if (depth < 0 || depth > DEPTH_MAX) {
            return reject(id, "5", Rejection.UNSUPPORTED, "MarketDepth (264) must be from 0 to " + DEPTH_MAX);
        } else if (!types.matches("[012]+")) {
            return reject(id, "8", Rejection.UNSUPPORTED, "MDEntryType (269) must be 0, 1 or 2");
        } else if ("N".equals(request.getOptionalString(Tags.AGGREGATED_BOOK).orElse(""))) {
            return reject(id, "7", Rejection.UNSUPPORTED, "books are aggregated by price");
        } else if (kind == '1'
            && symbols.stream().anyMatch(symbol -> subscriptions(symbol.id()).size() == SUBSCRIPTIONS_PER_SYMBOL)) {
            return reject(id, "2", Rejection.TOO_MANY_SUBSCRIPTIONS,
                "at most " + SUBSCRIPTIONS_PER_SYMBOL + " subscriptions to one symbol are allowed");
        }
        final BookSubscription.Terms terms = new BookSubscription.Terms(
            id, types, depth, depth == 0 && !"0".equals(request.getOptionalString(Tags.MD_UPDATE_TYPE).orElse("")));
        symbols.forEach(symbol -> subscribe(terms, symbol, kind == '1'));
        return null;
    }

    private static List<String> values(final Message request, final int group, final int tag) {
        return request.getGroups(group).stream().map(each -> each.getOptionalString(tag).orElse("")).distinct()
            .toList();
    }

    private Rejection reject(final String id, final String code, final Rejection rejection, final String text) {
        enqueue('Y', new Body().add(Tags.MD_REQ_ID, id).add(Tags.MD_REQ_REJ_REASON, code).add(Tags.TEXT, text));
        return rejection;
    }

    private void subscribe(final BookSubscription.Terms terms, final Symbol symbol, final boolean wantsUpdates) {
        final BookSubscription subscription = new BookSubscription(terms, exchange, symbol);
        queue.addSnapshot(subscription);
        if (wantsUpdates) {
            byRequest.computeIfAbsent(terms.id(), id -> new ArrayList<>()).add(subscription);
            byInstrument.computeIfAbsent(symbol.id(), (final int id) -> new ArrayList<>()).add(subscription);
            enqueue('f', status.current(null, symbol));
        }
    }

    private Rejection unsubscribe(final String id) {
        final List<BookSubscription> ended = byRequest.remove(id);
        if (ended == null) {
            return reject(id, null, Rejection.UNKNOWN_REQUEST_ID, "unknown MDReqID (262)");
        }
        ended.forEach(subscription -> subscriptions(subscription.instrument()).remove(subscription));
        queue.discard(Set.copyOf(ended));
        return null;
    }

    private List<BookSubscription> subscriptions(final int instrument) {
        return byInstrument.getOrDefault(instrument, List.of());
    }

    @Override
    public void onLevel(final Market market, final Side side, final Market.Level level, final boolean isNew) {
        for (final BookSubscription each : subscriptions(market.instrument())) {
            if (each.needsIncrement(side) && connection.isOpen()) {
                queue.addIncrement(each, false, body -> each.addChange(body, side, level, isNew));
                onQueued();
            }
        }
    }

    @Override
    public void onTrade(final Market market, final Market.Trade trade) {
        for (final BookSubscription each : subscriptions(market.instrument())) {
            if (each.includes(BookSubscription.TRADE) && connection.isOpen()) {
                queue.addIncrement(each, true, body -> each.addTrade(body, trade));
                onQueued();
            }
        }
    }

    @Override
    public void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
        if (!subscriptions(symbol.id()).isEmpty()) {
            enqueue('f', TradingStatus.securityStatus(null, symbol, state, reason));
        }
        status.onState(symbol, state, reason);
    }

    private Rejection onSecurityListRequest(final Message request) throws FieldNotFound {
        final String id = Memo.printable(request.getString(Tags.SECURITY_REQ_ID));
        final int type = request.getInt(Tags.SECURITY_LIST_REQUEST_TYPE);
        if (type == 4 || type == 0 && !request.isSetField(Tags.SYMBOL)) {
            queue.addList('y', exchange.symbols().all().size(), () -> securityList(id, true, exchange.symbols().all()));
            return null;
        }
        final Symbol named = type == 0 ? exchange.symbols().find(request.getString(Tags.SYMBOL)) : null;
        queue.addMessage('y', securityList(id, type == 0, named == null ? List.of() : List.of(named)));
        return type != 0 ? Rejection.UNSUPPORTED : named == null ? Rejection.UNKNOWN_SYMBOL : null;
    }

    private String securityList(final String id, final boolean isSupported, final List<Symbol> symbols) {
        final Body body = new Body().add(Tags.SECURITY_REQ_ID, id).add(Tags.SECURITY_RESPONSE_ID, exchange.sequence())
            .add(Tags.SECURITY_REQUEST_RESULT, !isSupported ? 1 : symbols.isEmpty() ? 2 : 0)
            .add(Tags.NO_RELATED_SYM, symbols.isEmpty() ? null : Integer.toString(symbols.size()));
        for (final Symbol symbol : symbols) {
            final VenueView.Listing listing = exchange.view().instrument(symbol.id());
            body.add(Tags.SYMBOL, symbol.name()).add(SECURITY_TYPE, exchange.isPerpetual(symbol.id()) ? "FUT" : null)
                .add(Tags.CURRENCY, symbol.quote())
                .add(Tags.ROUND_LOT, symbol.quantity(), listing.lotSize())
                .add(Tags.MIN_TRADE_VOL, symbol.quantity(), Math.max(listing.lotSize(), listing.minQuantity()))
                .add(Tags.TEXT, "tick " + symbol.price().format(listing.tickSize()));
        }
        return body.toString();
    }

    private void enqueue(final char type, final Body body) {
        queue.addMessage(type, body.toString());
        onQueued();
    }

    private void onQueued() {
        if (connection.isOpen() && (!queue.makeRoom() || meter.isOverrun())) {
            connection.refuse("market data is not read fast enough");
        } else if (!queue.isEmpty()) {
            connection.wake();
        }
    }

    @Override
    public void tick(final long nowNs) {
        if (meter.isStalled(nowNs)) {
            connection.refuse("market data has not been read for " + OutputMeter.STALL_S + " s");
            return;
        }
        status.tick();
        byRequest.values().stream().flatMap(List::stream).filter(BookSubscription::isRefreshDue)
            .forEach(queue::addSnapshot);
        onQueued();
    }

    @Override
    public boolean pump() {
        drain();
        final boolean hasMore = bytesInCycle >= BYTES_PER_CYCLE;
        bytesInCycle = 0;
        return hasMore;
    }

    private void drain() {
        while (connection.isOpen() && !connection.writer().isSlow() && bytesInCycle < BYTES_PER_CYCLE) {
            final int length = queue.sendNext(meter.hasRoomForLargeMessage());
            if (length == 0) {
                return;
            }
            bytesInCycle += length;
            if (length >= BYTES_PER_CYCLE) {
                connection.writer().flush(); // the meter must count it before the next subscriber's turn
            }
        }
    }
}
