package io.everbook.gateway.futures;

import com.google.gson.JsonElement;
import io.everbook.api.AmendOrder;
import io.everbook.api.Remark;
import io.everbook.gateway.json.ApiError;
import io.everbook.gateway.json.ApiException;
import io.everbook.gateway.json.ApiRequest;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.OrderFormat;
import io.everbook.gateway.json.Params;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles the requests that enter, amend, cancel and list orders. It is used only by the gateway's thread. */
final class FuturesOrderApi {
    /** The limits are Binance's. */
    private static final int ORDERS_MAX = 5;
    private static final int CANCELS_MAX = 10;

    private final GatewayContext gateway;
    private final ExchangeView exchange;
    private final SharedHandlers shared;

    FuturesOrderApi(final GatewayContext gateway, final SharedHandlers shared) {
        this.gateway = gateway;
        exchange = gateway.exchange();
        this.shared = shared;
    }

    void place(final ApiRequest call, final OrderKind kind) {
        call.translateErrors(FuturesError::ofOrder);
        final Symbol symbol = call.params.symbol(exchange);
        final FuturesOrderParser parser = new FuturesOrderParser(call.params, symbol, kind);
        shared.place(call, call.params.name(kind.newNameParameter, () -> null),
            parser.parse(exchange.engine().logicVersion()), () -> parser.requireNotActivated(exchange),
            kind.format.naming(List.of(symbol)));
    }

    void amend(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final Side side = FuturesOrderParser.side(call.params);
        final AmendOrder amend = new AmendOrder().price(call.params.decimal("price", symbol.price()))
            .quantity(call.params.decimal("quantity", symbol.quantity()));
        call.translateErrors(FuturesError::ofOrder);
        shared.amend(call, symbol, OrderKind.PLAIN.target(call.params), amend, order -> {
            if (order.terms().side() != side) {
                throw Params.malformed("side", "is " + side + ", but the order's side is " + order.terms().side());
            }
        }, FuturesJson::order);
    }

    void cancel(final ApiRequest call, final OrderKind kind) {
        shared.cancel(call, among(call, kind), kind.target(call.params),
            kind == OrderKind.ALGO ? FuturesJson::cancelledAlgoOrder : kind.format);
    }

    void placeBatch(final ApiRequest call) {
        shared.forEachOrder(call, ORDERS_MAX, part -> place(part, OrderKind.PLAIN));
    }

    void amendBatch(final ApiRequest call) {
        shared.forEachOrder(call, ORDERS_MAX, this::amend);
    }

    /** ccxt writes the names of the lists in lower case. */
    void cancelBatch(final ApiRequest call) {
        for (final String id : List.of("orderId", "origClientOrderId")) {
            for (final String list : List.of(id + "List", id.toLowerCase(Locale.ROOT) + "list")) {
                if (call.params.has(list)) {
                    shared.forEachId(call, list, CANCELS_MAX, id, part -> cancel(part, OrderKind.PLAIN));
                    return;
                }
            }
        }
        throw ApiError.MISSING.of("Either 'orderIdList' or 'origClientOrderIdList' must be sent.");
    }

    /** After the remark, the gateway knows every order that was sent before this request. */
    void cancelAll(final ApiRequest call, final OrderKind kind) {
        final Symbol symbol = call.params.symbol(exchange);
        shared.submit(call, new Remark(), () -> { }, decision -> {
            if (decision.result().reason() == Reason.STALE) {
                throw ApiException.rejected(ApiError.CANCEL_REJECTED, Reason.STALE, null);
            }
            new CancelAll(gateway, call, kind, open(call, kind, List.of(symbol)).toList()).sendBatch();
        });
    }

    void order(final ApiRequest call, final OrderKind kind) {
        shared.order(call, among(call, kind), kind.target(call.params), kind.format);
    }

    /** A conditional order can be named without its symbol. */
    private List<Symbol> among(final ApiRequest call, final OrderKind kind) {
        return kind == OrderKind.ALGO ? call.params.symbolOrAll(exchange) : List.of(call.params.symbol(exchange));
    }

    void all(final ApiRequest call, final OrderKind kind) {
        shared.orders(call, kind.idParameter, kind.filter, kind.format);
    }

    JsonElement open(final ApiRequest call, final OrderKind kind) {
        final List<Symbol> symbols = call.params.symbolOrAll(exchange);
        final OrderFormat format = kind.format.naming(symbols);
        if (kind == OrderKind.ALGO) {
            call.params.word("algoType", "CONDITIONAL");
        }
        final long only = kind == OrderKind.ALGO ? call.params.whole("algoId", 0) : 0;
        return Json.array(open(call, kind, symbols).filter(order -> only == 0 || order.id() == only)
            .map(order -> shared.encode(order, format)));
    }

    private Stream<Order> open(final ApiRequest call, final OrderKind kind, final List<Symbol> symbols) {
        final Set<Integer> ids = symbols.stream().map(Symbol::id).collect(Collectors.toSet());
        return exchange.orderCache(call.session()).liveOrders().stream()
            .filter(order -> kind.isOpen(order) && ids.contains(order.symbol().id()));
    }
}
