package io.everbook.gateway.futures;

import com.google.gson.JsonObject;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Origin;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Liquidity;

import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the user stream's events about orders. It takes their fields from the REST formats, so that the two agree. It
 * is used only by the gateway's thread.
 */
final class OrderEvents {
    private static final Fill NO_FILL = new Fill(0, 0, 0, 0, Liquidity.NULL_VAL, 0);

    private final ExchangeView exchange;
    private final SharedHandlers shared;

    OrderEvents(final ExchangeView exchange, final SharedHandlers shared) {
        this.exchange = exchange;
        this.shared = shared;
    }

    /** A conditional order's events enclose those of the plain order that it becomes. */
    List<JsonObject> of(final Execution execution, final long timeNs) {
        final Order order = execution.order();
        final Execution.Kind kind = execution.kind();
        final List<JsonObject> events = new ArrayList<>(2);
        if (order.isWorking() || execution.fill() != null) {
            events.add(FuturesJson.event("ORDER_TRADE_UPDATE", timeNs, "o", plain(execution, timeNs)));
        }
        if (OrderFilter.CONDITIONAL.test(order)
            && (execution.fill() == null || kind == Execution.Kind.TRADED && !order.isLive())) {
            events.add(kind == Execution.Kind.TRIGGERED ? 0 : events.size(),
                FuturesJson.event("ALGO_UPDATE", timeNs, "o", conditional(execution, timeNs)));
        }
        return events;
    }

    private JsonObject plain(final Execution execution, final long timeNs) {
        final Order order = execution.order();
        final Symbol symbol = order.symbol();
        final Fill fill = execution.fill() == null ? NO_FILL : execution.fill();
        final JsonObject rest = shared.encode(order, FuturesJson::order);
        // ccxt counts each event of this type as a liquidation.
        final boolean liquidates = order.origin() == Origin.LIQUIDATION && execution.kind() == Execution.Kind.TRADED;
        return Json.with(common(execution, rest), "c", rest.get("clientOrderId"), "i", rest.get("orderId"),
            "o", liquidates ? "LIQUIDATION" : rest.get("type"), "ot", rest.get("origType"), "q", rest.get("origQty"),
            "sp", rest.get("stopPrice"), "x", kind(execution, rest.get("status").getAsString()),
            "X", rest.get("status"), "l", symbol.quantity().of(fill.quantity()), "L", symbol.price().of(fill.price()),
            "n", fill.commission(symbol), "N", symbol.quote(), "T", Json.time(timeNs), "t", fill.tradeId(),
            "m", fill.liquidity() == Liquidity.MAKER, "rp", symbol.quoteUnits().of(fill.profit()),
            "b", "0", "a", "0", "si", 0, "ss", 0);
    }

    private JsonObject conditional(final Execution execution, final long timeNs) {
        final JsonObject rest = shared.encode(execution.order(), FuturesJson::algoOrder);
        return Json.with(common(execution, rest), "caid", rest.get("clientAlgoId"), "aid", rest.get("algoId"),
            "at", rest.get("algoType"), "o", rest.get("orderType"), "q", rest.get("quantity"),
            "X", rest.get("algoStatus"), "ai", rest.get("actualOrderId"), "aq", rest.get("executedQty"),
            "tp", rest.get("triggerPrice"), "tt", Json.time(execution.kind() == Execution.Kind.TRIGGERED ? timeNs : 0));
    }

    private JsonObject common(final Execution execution, final JsonObject rest) {
        final Order order = execution.order();
        final JsonObject fields = Json.object("s", exchange.symbols().listedName(order.symbol()), "S", rest.get("side"),
            "ps", rest.get("positionSide"), "f", rest.get("timeInForce"), "p", rest.get("price"),
            "ap", rest.get("avgPrice"), "z", rest.get("executedQty"), "Z", rest.get("cumQuote"),
            "R", rest.get("reduceOnly"), "cp", rest.get("closePosition"), "wt", rest.get("workingType"),
            "pP", rest.get("priceProtect"), "pm", "NONE", "gtd", 0, "I", execution.id());
        if (order.terms().instructions().trailingDelta() > 0) {
            Json.with(fields, "cr", FuturesJson.callbackRate(order));
        }
        return order.ended() == null ? fields : Json.with(fields, "endReason", order.ended().name());
    }

    private static String kind(final Execution execution, final String status) {
        return switch (execution.kind()) {
            case ACCEPTED, TRIGGERED -> "NEW";
            case TRADED -> execution.order().isRequested() ? "CALCULATED" : "TRADE";
            case AMENDED, DECREMENTED -> "AMENDMENT";
            case ENDED -> "CANCELED".equals(status) ? status : "EXPIRED";
            case BUSTED -> "TRADE_CANCEL";
            case CORRECTED -> "TRADE_CORRECT";
        };
    }
}
