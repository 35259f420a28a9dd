package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.transport.RequestMetrics;
import io.everbook.gateway.transport.Source;
import io.netty.channel.Channel;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * Routes JSON requests to their handlers. It defines each method's WebSocket name, HTTP route and rate limit weight. It
 * is used only by the gateway's thread.
 */
final class Api {
    private static final String V3 = " /api/v3/";
    /** A WebSocket's cancels, and the logon that precedes them. Over HTTP, every signed DELETE route is a cancel. */
    private static final Set<String> PROTECTED =
        Set.of("order.cancel", "orderList.cancel", "openOrders.cancelAll", "session.logon");
    /** It schedules a cancel, and is protected like one. */
    private static final String COUNTDOWN = "countdownCancelAll";

    private final Map<String, Method> methods = new LinkedHashMap<>();
    /** The HTTP routes of the futures API by their WebSocket names. */
    private final Map<String, String> futuresRoutes = new HashMap<>();
    private final RequestWeights weights;
    private final RateLimiter<Integer> orders;
    private final GatewayContext gateway;
    private final Signatures signatures;
    private final ReadOnlyMethods readOnly = new ReadOnlyMethods();

    private record Method(int weight, boolean isSigned, int orders, Consumer<ApiRequest> handler) {
    }

    Api(
        final GatewayContext gateway, final TradingApi trading, final AccountApi account, final UserStreams users,
        final JsonSettings settings) {
        this.gateway = gateway;
        weights = new RequestWeights(settings.addressWeight(), settings.keyWeight(), settings.clockMs());
        orders = new RateLimiter<>("ORDERS", 10, TimeUnit.SECONDS, settings.orders(), settings.clockMs());
        signatures = new Signatures(gateway.customers());
        addMarkets(new MarketApi(gateway.exchange()));
        addRules(new ExchangeInfoApi(gateway.exchange(), Json.array(weights.terms(), orders.terms())));
        addTickers(new TickerApi(gateway.exchange(), System::currentTimeMillis));
        addTrading(trading, account);
        addTerms(new TermsApi(gateway.exchange()));
        addSockets(users);
    }

    private void addMarkets(final MarketApi markets) {
        open("ping", "GET" + V3 + "ping", 1, params -> new JsonObject());
        open("time", "GET" + V3 + "time", 1, params -> Json.object("serverTime", Json.now()));
        open("depth", "GET" + V3 + "depth", 25, markets::depth);
        // Libraries ask for every kind of market before they trade. There are no inverse or margin markets.
        for (final String route : List.of("GET /dapi/v1/exchangeInfo", "GET /sapi/v1/equity/market/exchangeInfo")) {
            methods.put(route, new Method(1, false, 0, call -> call.reply(Json.object("symbols", Json.array()))));
        }
        for (final String route : List.of("GET /sapi/v1/margin/allPairs", "GET /sapi/v1/margin/isolated/allPairs")) {
            methods.put(route, new Method(1, false, 0, call -> call.reply(Json.array())));
        }
    }

    private void addRules(final ExchangeInfoApi rules) {
        open("exchangeInfo", "GET" + V3 + "exchangeInfo", 20, rules::exchangeInfo);
        open("executionRules", "GET" + V3 + "executionRules", count -> Math.min(40, 2 * count), rules::executionRules);
        open("referencePrice", "GET" + V3 + "referencePrice", 2, rules::referencePrice);
        open("referencePrice.calculation", "GET" + V3 + "referencePrice/calculation", 2, rules::referenceCalculation);
    }

    private void addTickers(final TickerApi tickers) {
        open("avgPrice", "GET" + V3 + "avgPrice", 2, tickers::average);
        open("ticker.book", "GET" + V3 + "ticker/bookTicker", count -> count == 1 ? 2 : 4, tickers::book);
        open("ticker.price", "GET" + V3 + "ticker/price", count -> count == 1 ? 2 : 4, tickers::price);
        open("ticker.24hr", "GET" + V3 + "ticker/24hr", count -> count <= 20 ? 2 : 40, tickers::day);
        open("ticker", "GET" + V3 + "ticker", count -> Math.min(200, 4 * count), tickers::rolling);
        open("ticker.tradingDay", "GET" + V3 + "ticker/tradingDay", count -> Math.min(200, 4 * count),
            tickers::tradingDay);
    }

    private void addTrading(final TradingApi trading, final AccountApi account) {
        signed("order.place", "POST" + V3 + "order", 1, 1, trading::place);
        signed("order.test", "POST" + V3 + "order/test", 1, 0, trading::test);
        signed("order.cancel", "DELETE" + V3 + "order", 1, 0, trading::cancel);
        signed("order.cancelReplace", "POST" + V3 + "order/cancelReplace", 1, 1, trading::replace);
        signed("order.amend.keepPriority", "PUT" + V3 + "order/amend/keepPriority", 4, 0, trading::amend);
        signed("openOrders.cancelAll", "DELETE" + V3 + "openOrders", 1, 0, trading::cancelAll);
        signed("orderList.place", "POST" + V3 + "order/oco", 1, 2,
            call -> trading.list(call, OrderRequestParser.ListKind.OLD_OCO));
        signed("orderList.place.oco", "POST" + V3 + "orderList/oco", 1, 2,
            call -> trading.list(call, OrderRequestParser.ListKind.OCO));
        signed("orderList.place.oto", "POST" + V3 + "orderList/oto", 1, 2,
            call -> trading.list(call, OrderRequestParser.ListKind.OTO));
        signed("orderList.place.otoco", "POST" + V3 + "orderList/otoco", 1, 3,
            call -> trading.list(call, OrderRequestParser.ListKind.OTOCO));
        signed("orderList.place.opo", "POST" + V3 + "orderList/opo", 1, 2,
            call -> trading.list(call, OrderRequestParser.ListKind.OPO));
        signed("orderList.place.opoco", "POST" + V3 + "orderList/opoco", 1, 3,
            call -> trading.list(call, OrderRequestParser.ListKind.OPOCO));
        signed("order.status", "GET" + V3 + "order", 4, 0, account::order);
        signed("openOrders.status", "GET" + V3 + "openOrders", 6, 0, account::openOrders);
        signed("account.status", "GET" + V3 + "account", 20, 0, account::balances);
        signed("orderList.cancel", "DELETE" + V3 + "orderList", 1, 0, trading::cancelList);
        signed("orderList.status", "GET" + V3 + "orderList", 4, 0, account::list);
        signed("openOrderLists.status", "GET" + V3 + "openOrderList", 6, 0, account::openLists);
        signed("voidedReports", "GET" + V3 + "voidedReports", 20, 0, account::voidedReports);
        methods.put("GET /sapi/v1/capital/config/getall", new Method(10, true, 0, account::coins));
    }

    private void addTerms(final TermsApi terms) {
        query("account.commission", "GET" + V3 + "account/commission", 20, terms::commission);
        query("myFilters", "GET" + V3 + "myFilters", 40, terms::filters);
        query("account.rateLimits.orders", "GET" + V3 + "rateLimit/order", 40,
            call -> Json.array(Json.with(orders.terms(), "count", orders.used(call.session()))));
        query("GET /sapi/v1/asset/tradeFee", null, 1, terms::tradeFees);
        query("GET /sapi/v1/asset/assetDetail", null, 1, terms::assets);
        query("GET /sapi/v1/account/apiRestrictions", null, 1, terms::keyRights);
        // A gateway that is not ready refuses this request like any other.
        open("GET /sapi/v1/system/status", null, 1, params -> Json.object("status", 0, "msg", "normal"));
    }

    private void query(
        final String name, final String route, final int weight, final Function<ApiRequest, JsonElement> get) {
        signed(name, route, weight, 0, call -> {
            final JsonElement result = get.apply(call);
            call.params.requireAllRead();
            call.reply(result);
        });
    }

    void addProtections(final ProtectionApi protection, final DisconnectWatch disconnects) {
        signed("mmp.status", "GET" + V3 + "mmp", 4, 0, protection::status);
        signed("mmp.set", "POST" + V3 + "mmpSet", 1, 0, protection::set);
        signed("mmp.reset", "POST" + V3 + "mmpReset", 1, 0, protection::reset);
        signed(COUNTDOWN, "POST" + V3 + "countdownCancelAll", 1, 0, protection::countDown);
        signed("session.cancelOnDisconnect", null, 4, 0, disconnects::set);
    }

    void addHistory(final HistoryApi own, final MarketHistoryApi markets) {
        signed("allOrders", "GET" + V3 + "allOrders", 20, 0, own::orders);
        signed("allOrderLists", "GET" + V3 + "allOrderList", 20, 0, own::lists);
        signed("order.amendments", "GET" + V3 + "order/amendments", 4, 0, own::amendments);
        signed("myPreventedMatches", "GET" + V3 + "myPreventedMatches", 20, 0, own::preventedMatches);
        signed("myTrades", "GET" + V3 + "myTrades", 20, 0, own::trades);
        unsigned("trades.recent", "GET" + V3 + "trades", 25, markets::recentTrades);
        unsigned("trades.historical", "GET" + V3 + "historicalTrades", 25, markets::historicalTrades);
        unsigned("trades.aggregate", "GET" + V3 + "aggTrades", 4, markets::aggregateTrades);
        unsigned("klines", "GET" + V3 + "klines", 4, markets::klines);
        unsigned("uiKlines", "GET" + V3 + "uiKlines", 4, markets::klines);
    }

    void addListenKeys(final ListenKeys keys) {
        listening("userDataStream.start", "POST" + V3 + "userDataStream", call -> keys.start(call, false));
        listening("userDataStream.ping", "PUT" + V3 + "userDataStream", call -> keys.keepAlive(call, false));
        listening("userDataStream.stop", "DELETE" + V3 + "userDataStream", call -> keys.close(call, false));
        listening("fapi.userDataStream.start", "POST /fapi/v1/listenKey", call -> keys.start(call, true));
        listening("fapi.userDataStream.ping", "PUT /fapi/v1/listenKey", call -> keys.keepAlive(call, true));
        listening("fapi.userDataStream.stop", "DELETE /fapi/v1/listenKey", call -> keys.close(call, true));
    }

    /** Adds a method that any key may call, with a signature or with its token. */
    private void listening(final String name, final String route, final Consumer<ApiRequest> handler) {
        final int weight = 2;
        unsigned(name, route, weight, call -> {
            call.kind = RequestMetrics.Kind.OTHER;
            signatures.checkOrAcceptToken(call, () -> {
                requireReady();
                weights.chargeKey(call, weight);
                handler.accept(call);
            });
        });
    }

    void alias(final String route, final String name) {
        methods.put(route, Objects.requireNonNull(methods.get(name), name));
    }

    void addFuturesMethod(final String name, final String route) {
        Objects.requireNonNull(methods.get(route), route);
        futuresRoutes.put(SocketPath.FUTURES_PREFIX + name, route);
    }

    void unsigned(final String name, final String route, final int weight, final Consumer<ApiRequest> handler) {
        add(name, route, new Method(weight, false, 0, handler));
    }

    private void addSockets(final UserStreams users) {
        signed("session.logon", null, 2, 0, bare(call -> call.reply(call.socket().logOn(call.customer))));
        methods.put("session.status", new Method(2, false, 0, bare(call -> call.reply(call.socket().status()))));
        methods.put("session.logout", new Method(2, false, 0, bare(call -> call.reply(call.socket().logOn(null)))));
        methods.put("session.subscriptions", new Method(2, false, 0, bare(call -> call.reply(Json.array(
            call.socket().subscriptions().keySet().stream().map(id -> Json.object("subscriptionId", id)))))));
        signed("userDataStream.subscribe.signature", null, 2, 0,
            bare(call -> users.subscribe(call, call.customer, false)));
        methods.put("userDataStream.subscribe", new Method(2, false, 0, bare(call -> {
            final ApiRequest.Customer customer = call.socket().customer();
            ApiError.KEY_REJECTED.unless(customer != null && gateway.customers().holds(customer.key()),
                "This method needs session.logon with a valid key.");
            users.subscribe(call, customer, true);
        })));
        methods.put("userDataStream.unsubscribe", new Method(2, false, 0, users::unsubscribe));
    }

    /** Wraps the handler of a method without parameters of its own. */
    private static Consumer<ApiRequest> bare(final Consumer<ApiRequest> handler) {
        return call -> {
            Signatures.requireNoOtherParameters(call);
            handler.accept(call);
        };
    }

    private void open(
        final String name, final String route, final int weight, final Function<Params, JsonElement> get) {
        open(name, route, count -> weight, get);
    }

    /** The weight is a function of the number of symbols. A request for all symbols has the highest weight. */
    private void open(
        final String name, final String route, final IntUnaryOperator weight, final Function<Params, JsonElement> get) {
        final int least = weight.applyAsInt(1);
        add(name, route, new Method(least, false, 0, call -> {
            final int count = MarketParams.count(call.params);
            weigh(call.address, weight.applyAsInt(count == 0 ? Short.MAX_VALUE : count) - least);
            final JsonElement result = get.apply(call.params);
            call.params.requireAllRead();
            call.reply(result);
        }));
    }

    void signed(
        final String name, final String route, final int weight, final int count, final Consumer<ApiRequest> handler) {
        add(name, route, new Method(weight, true, count, handler));
    }

    private void add(final String name, final String route, final Method method) {
        methods.put(name, method);
        readOnly.add(name, route);
        if (route != null) {
            methods.put(route, method);
        }
    }

    RequestWeights weightLimit() {
        return weights;
    }

    RateLimiter<Integer> orderLimit() {
        return orders;
    }

    /** Handles a request. The response may be sent immediately or later. */
    void take(final String given, final ApiRequest call) {
        final String name = futuresRoutes.getOrDefault(given, given);
        final Method method = methods.get(name);
        call.isProtected = PROTECTED.contains(name)
            || method != null && method.isSigned() && (name.startsWith("DELETE ") || name.endsWith(COUNTDOWN));
        call.kind = method == null ? RequestMetrics.Kind.OTHER : kind(name, method, call.isProtected);
        call.params.isForFutures = name.contains(" /fapi/");
        if (!call.isProtected) {
            requireWithinLimit(call.connection);
            weigh(call.address, method == null ? 1 : method.weight());
        }
        if (method == null) {
            throw ApiError.UNSUPPORTED.of(
                "Unknown endpoint or method: " + Memo.printable(name) + "." + LeftOut.method(name));
        }
        requireReady();
        if (!method.isSigned()) {
            method.handler().accept(call);
            return;
        }
        signatures.check(call, () -> {
            readOnly.check(name, call);
            requireReady();
            weights.chargeKey(call, method.weight());
            chargeOrders(call, method.orders());
            method.handler().accept(call);
        });
    }

    void chargeOrders(final ApiRequest call, final int count) {
        orders.take(call.session(), count, ApiError.TOO_MANY_ORDERS, "Too many new orders.");
    }

    private static RequestMetrics.Kind kind(final String name, final Method method, final boolean isProtected) {
        if (isProtected) {
            return "session.logon".equals(name) ? RequestMetrics.Kind.LOGON : RequestMetrics.Kind.CANCEL;
        }
        return method.orders() > 0 || name.startsWith("PUT ") || "order.amend.keepPriority".equals(name)
            ? RequestMetrics.Kind.ORDER : RequestMetrics.Kind.OTHER;
    }

    void weigh(final String address, final int weight) {
        weights.chargeAddress(address, weight);
    }

    static void requireWithinLimit(final Channel connection) {
        ApiError.TOO_MANY_REQUESTS.unless(!Source.of(connection).isOverLimit(),
            "Too many connections. This one accepts only cancels.");
    }

    void requireReady() {
        final String notReady = gateway.notReady().get();
        if (notReady != null) {
            throw ApiError.UNAVAILABLE.of("Not submitted: " + notReady + ".");
        }
    }
}
