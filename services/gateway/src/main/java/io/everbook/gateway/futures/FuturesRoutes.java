package io.everbook.gateway.futures;

import com.google.gson.JsonElement;
import io.everbook.gateway.history.HistoryQueries;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.json.HistoryReplies;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.transport.GatewayContext;

import java.util.function.Consumer;
import java.util.function.Function;

/** Adds the routes under /fapi to a JSON endpoint. Their handlers run on the gateway's thread. */
public final class FuturesRoutes {
    private final SharedHandlers shared;

    private FuturesRoutes(final SharedHandlers shared) {
        this.shared = shared;
    }

    /** Adds the routes and registers their state. Call it before the gateway reads a checkpoint or a record. */
    public static void add(final SharedHandlers shared, final GatewayContext gateway, final HistoryQueries queries) {
        final ExchangeView exchange = gateway.exchange();
        final FuturesRoutes routes = new FuturesRoutes(shared);
        final RecentPayments payments =
            new RecentPayments(exchange, queries.hasDatabase() ? 0 : RecentPayments.ROWS_MAX);
        final MarkCandles marks = new MarkCandles(exchange);
        final HistoryReplies replies = new HistoryReplies(queries);
        exchange.add(payments);
        exchange.add(marks);
        shared.publishUserStream(subscribers -> new FuturesUserPublisher(exchange, shared, subscribers));
        routes.addMarkets(new ContractApi(exchange, shared.rateLimits()));
        routes.addOrders(new FuturesOrderApi(gateway, shared));
        routes.addProtections();
        routes.addPositions(new PositionApi(exchange), new MarginApi(exchange, shared));
        routes.addHistory(new FuturesHistoryApi(exchange, shared, replies, payments));
        shared.unsigned("GET /fapi/v1/markPriceKlines", 4,
            call -> SharedHandlers.candles(call, exchange, replies, marks::read));
        routes.addSocketMethods();
    }

    private void addMarkets(final ContractApi contracts) {
        shared.alias("GET /fapi/v1/ping", "ping");
        shared.alias("GET /fapi/v1/time", "time");
        shared.alias("GET /fapi/v1/depth", "depth");
        shared.alias("GET /fapi/v1/trades", "trades.recent");
        shared.alias("GET /fapi/v1/historicalTrades", "trades.historical");
        shared.alias("GET /fapi/v1/aggTrades", "trades.aggregate");
        shared.alias("GET /fapi/v1/klines", "klines");
        shared.alias("GET /fapi/v1/ticker/24hr", "ticker.24hr");
        shared.alias("GET /fapi/v1/ticker/bookTicker", "ticker.book");
        shared.alias("GET /fapi/v1/ticker/price", "ticker.price");
        shared.alias("GET /fapi/v2/ticker/price", "ticker.price");
        // Libraries pass the parameters of the spot request to this one too.
        shared.unsigned("GET /fapi/v1/exchangeInfo", 1, call -> call.reply(contracts.exchangeInfo()));
        shared.unsigned("GET /fapi/v1/premiumIndex", 2, replying(contracts::premiumIndex));
        shared.unsigned("GET /fapi/v1/fundingInfo", 2, replying(contracts::fundingInfo));
        shared.unsigned("GET /fapi/v1/openInterest", 1, replying(contracts::openInterest));
        query("GET /fapi/v1/leverageBracket", 2, contracts::brackets);
        query("GET /fapi/v1/commissionRate", 20, contracts::commission);
    }

    private void addOrders(final FuturesOrderApi orders) {
        shared.signed("POST /fapi/v1/order", 1, 1, call -> orders.place(call, OrderKind.PLAIN));
        shared.signed("PUT /fapi/v1/order", 1, 1, orders::amend);
        shared.signed("DELETE /fapi/v1/order", 1, 0, call -> orders.cancel(call, OrderKind.PLAIN));
        shared.signed("POST /fapi/v1/batchOrders", 5, 1, orders::placeBatch);
        shared.signed("PUT /fapi/v1/batchOrders", 5, 1, orders::amendBatch);
        shared.signed("DELETE /fapi/v1/batchOrders", 1, 0, orders::cancelBatch);
        shared.signed("DELETE /fapi/v1/allOpenOrders", 1, 0, call -> orders.cancelAll(call, OrderKind.PLAIN));
        shared.signed("GET /fapi/v1/order", 4, 0, call -> orders.order(call, OrderKind.PLAIN));
        query("GET /fapi/v1/openOrders", 6, call -> orders.open(call, OrderKind.PLAIN));
        shared.signed("GET /fapi/v1/allOrders", 20, 0, call -> orders.all(call, OrderKind.PLAIN));
        shared.signed("POST /fapi/v1/algoOrder", 1, 1, call -> orders.place(call, OrderKind.ALGO));
        shared.signed("DELETE /fapi/v1/algoOrder", 1, 0, call -> orders.cancel(call, OrderKind.ALGO));
        shared.signed("DELETE /fapi/v1/algoOpenOrders", 1, 0, call -> orders.cancelAll(call, OrderKind.ALGO));
        shared.signed("GET /fapi/v1/algoOrder", 4, 0, call -> orders.order(call, OrderKind.ALGO));
        query("GET /fapi/v1/openAlgoOrders", 6, call -> orders.open(call, OrderKind.ALGO));
        shared.signed("GET /fapi/v1/allAlgoOrders", 20, 0, call -> orders.all(call, OrderKind.ALGO));
    }

    private void addProtections() {
        shared.alias("POST /fapi/v1/countdownCancelAll", "countdownCancelAll");
        shared.alias("GET /fapi/v1/mmp", "mmp.status");
        shared.alias("POST /fapi/v1/mmpSet", "mmp.set");
        shared.alias("POST /fapi/v1/mmpReset", "mmp.reset");
    }

    private void addPositions(final PositionApi positions, final MarginApi margin) {
        query("GET /fapi/v2/account", 5, call -> positions.account(call, true));
        query("GET /fapi/v3/account", 5, call -> positions.account(call, false));
        query("GET /fapi/v2/balance", 5, positions::balances);
        query("GET /fapi/v3/balance", 5, positions::balances);
        query("GET /fapi/v2/positionRisk", 5, call -> positions.positions(call, true));
        query("GET /fapi/v3/positionRisk", 5, call -> positions.positions(call, false));
        query("GET /fapi/v1/accountConfig", 5, positions::configuration);
        query("GET /fapi/v1/symbolConfig", 5, positions::settings);
        query("GET /fapi/v1/adlQuantile", 5, positions::adlQuantiles);
        query("GET /fapi/v1/positionSide/dual", 1, call -> Json.object("dualSidePosition", false));
        query("POST /fapi/v1/positionSide/dual", 1, MarginApi::setPositionMode);
        query("GET /fapi/v1/multiAssetsMargin", 1, call -> Json.object("multiAssetsMargin", false));
        query("POST /fapi/v1/multiAssetsMargin", 1, MarginApi::setAssetMode);
        shared.signed("POST /fapi/v1/leverage", 1, 0, margin::setLeverage);
        shared.signed("POST /fapi/v1/marginType", 1, 0, margin::setMode);
        shared.signed("POST /fapi/v1/positionMargin", 1, 0, margin::move);
    }

    private void addHistory(final FuturesHistoryApi history) {
        shared.unsigned("GET /fapi/v1/fundingRate", 20, history::fundingRates);
        shared.signed("GET /fapi/v1/userTrades", 20, 0, history::trades);
        shared.signed("GET /fapi/v1/income", 30, 0, history::income);
        shared.signed("GET /fapi/v1/forceOrders", 20, 0, history::forcedOrders);
        shared.alias("GET /fapi/v1/voidedReports", "voidedReports");
    }

    private void addSocketMethods() {
        shared.onSocket("POST /fapi/v1/order", "order.place");
        shared.onSocket("PUT /fapi/v1/order", "order.modify");
        shared.onSocket("DELETE /fapi/v1/order", "order.cancel");
        shared.onSocket("GET /fapi/v1/order", "order.status");
        shared.onSocket("POST /fapi/v1/algoOrder", "algoOrder.place");
        shared.onSocket("DELETE /fapi/v1/algoOrder", "algoOrder.cancel");
        shared.onSocket("GET /fapi/v2/account", "account.status");
        shared.onSocket("GET /fapi/v3/account", "v2/account.status");
        shared.onSocket("GET /fapi/v2/balance", "account.balance");
        shared.onSocket("GET /fapi/v3/balance", "v2/account.balance");
        shared.onSocket("GET /fapi/v2/positionRisk", "account.position");
        shared.onSocket("GET /fapi/v3/positionRisk", "v2/account.position");
        shared.onSocket("GET /fapi/v1/depth", "depth");
        shared.onSocket("GET /fapi/v1/ticker/price", "ticker.price");
        shared.onSocket("GET /fapi/v1/ticker/bookTicker", "ticker.book");
    }

    private void query(final String route, final int weight, final Function<ApiRequest, JsonElement> get) {
        shared.signed(route, weight, 0, replying(get));
    }

    private static Consumer<ApiRequest> replying(final Function<ApiRequest, JsonElement> get) {
        return call -> {
            final JsonElement result = get.apply(call);
            call.params.requireAllRead();
            call.reply(result);
        };
    }
}
