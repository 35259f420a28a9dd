package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.everbook.api.AmendOrder;
import io.everbook.api.Command;
import io.everbook.api.ExtensionCommand;
import io.everbook.gateway.history.CandlePage;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.history.RecentOrders;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.SelfTradePrevention;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/** What the futures API reuses of the spot API. It is used only by the gateway's thread. */
public final class SharedHandlers {
    private final Api api;
    private final UserStreams users;
    private final TradingApi trading;
    private final AccountApi account;
    private final HistoryApi history;
    private final OrderJsonEncoder encoder;

    SharedHandlers(
        final Api api, final TradingApi trading, final AccountApi account, final HistoryApi history,
        final OrderJsonEncoder encoder, final UserStreams users) {
        this.users = users;
        this.api = api;
        this.trading = trading;
        this.account = account;
        this.history = history;
        this.encoder = encoder;
    }

    /** Serves a route with the handler and weight of a spot method. The route decides which symbols it finds. */
    public void alias(final String route, final String method) {
        api.alias(route, method);
    }

    /** Sets the publisher of the futures user stream. */
    public void publishUserStream(final Function<UserSubscribers, UserPublisher> publisher) {
        users.publishFutures(publisher);
    }

    /** Adds a public route. */
    public void unsigned(final String route, final int weight, final Consumer<ApiRequest> handler) {
        api.unsigned(route, null, weight, handler);
    }

    /** Adds a signed route, which counts as a number of orders. A read-only key can call only GET routes. */
    public void signed(final String route, final int weight, final int orders, final Consumer<ApiRequest> handler) {
        api.signed(route, null, weight, orders, handler);
    }

    /** Serves a route also as a method of the futures WebSocket API. */
    public void onSocket(final String route, final String method) {
        api.addFuturesMethod(method, route);
    }

    /** Carries out each order of the parameter batchOrders. The route has counted only the first. */
    public void forEachOrder(final ApiRequest call, final int most, final Consumer<ApiRequest> handler) {
        final RequestBatch batch = new RequestBatch(call, "batchOrders", most, null);
        api.chargeOrders(call, batch.size() - 1);
        batch.send(handler);
    }

    /** Carries out one request for each id of a list, with the symbol and with that id under the given name. */
    public void forEachId(
        final ApiRequest call, final String list, final int most, final String name,
        final Consumer<ApiRequest> handler) {
        new RequestBatch(call, list, most, name).send(handler);
    }

    /** Replies with a page of candles that a function takes from memory. */
    public static void candles(
        final ApiRequest call, final ExchangeView exchange, final HistoryReplies replies,
        final Function<CandlePage, List<Candles.Candle>> source) {
        new MarketHistoryApi(exchange, replies).klines(call, source);
    }

    /** {@return the description of the rate limits} */
    public JsonArray rateLimits() {
        return Json.array(api.weightLimit().terms(), api.orderLimit().terms());
    }

    /** {@return the filters of a symbol, as the spot API describes them} */
    public static JsonArray filters(final ExchangeView exchange, final Symbol symbol) {
        return ExchangeInfoApi.filters(exchange, symbol);
    }

    /** {@return Binance's name for a symbol's trading state} */
    public static String status(final ExchangeView exchange, final Symbol symbol) {
        return MarketParams.status(exchange, symbol);
    }

    /** Reads selfTradePreventionMode; null if it was not sent. */
    public static SelfTradePrevention selfTradePrevention(final Params params) {
        return params.has("selfTradePreventionMode") ? OrderRequestParser.prevention(params) : null;
    }

    /** {@return an order in memory with its current status} */
    public JsonObject encode(final Order order, final OrderFormat format) {
        return encoder.encode(order, format);
    }

    /** Enters an order exactly once unless the check throws, and replies with it. The name may be null. */
    public void place(
        final ApiRequest call, final String name, final Function<UUID, Command<?>> order, final Runnable check,
        final OrderFormat format) {
        trading.place(call, name, order, check, placed -> encode(placed, format));
    }

    /** Cancels an order in one of the symbols, and replies with it. */
    public void cancel(final ApiRequest call, final List<Symbol> among, final Target target, final OrderFormat format) {
        trading.cancel(call, Symbol.byId(among).keySet(), target, cancelled -> encode(cancelled, format.naming(among)));
    }

    /** Amends a live order unless the check throws, and replies with it. */
    public void amend(
        final ApiRequest call, final Symbol symbol, final Target target, final AmendOrder amend,
        final Consumer<Order> check, final OrderFormat format) {
        trading.amend(call, symbol, target, amend, check, amended -> encode(amended, format.naming(List.of(symbol))));
    }

    /** Submits a command after the session's commands in flight, unless the check then throws. */
    public void submit(
        final ApiRequest call, final Command<?> command, final Runnable check, final Consumer<Decision> then) {
        trading.submitAlone(call, command, check, then);
    }

    /** Submits a command likewise, unless any gateway has carried out its clientTranId, or else its signed text. */
    public void submitOnce(
        final ApiRequest call, final ExtensionCommand command, final Runnable check, final Consumer<Decision> then) {
        trading.submitOnce(call, command, check, then);
    }

    /** Replies with one order of the session. */
    public void order(final ApiRequest call, final List<Symbol> among, final Target target, final OrderFormat format) {
        account.order(call, Symbol.byId(among), target, format.naming(among));
    }

    /** Replies with a page of the session's orders. */
    public void orders(final ApiRequest call, final String fromId, final OrderFilter filter, final OrderFormat format) {
        history.orders(call, fromId, filter, format);
    }

    /** Replies with orders of the session that a query thread selects from memory. */
    public void recentOrders(
        final ApiRequest call, final Function<RecentOrders, List<Order>> select, final OrderFormat format) {
        history.recentOrders(call, select, format);
    }

    /** Continues with a copy of what memory holds of the session. */
    public void remembered(final ApiRequest call, final Consumer<RecentOrders> then) {
        history.remembered(call, then);
    }
}
