package io.everbook.gateway.futures;

import com.google.gson.JsonObject;
import io.everbook.api.PositionTie;
import io.everbook.gateway.json.Json;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;

import java.math.BigDecimal;

/** Encodes orders, trades and rates in Binance's futures formats. This class is stateless. */
final class FuturesJson {
    private static final int MILLIONTHS = 6;

    private FuturesJson() {
    }

    /** Returns an event of the user stream. */
    static JsonObject event(final String type, final long timeNs, final Object... namesAndValues) {
        return Json.with(Json.object("e", type, "E", Json.time(timeNs), "T", Json.time(timeNs)), namesAndValues);
    }

    static JsonObject done(final String message) {
        return Json.object("code", 200, "msg", message);
    }

    static JsonObject order(final Order order, final String status) {
        final OrderTerms terms = order.terms();
        return Json.with(withTrailing(order, "priceRate"), "orderId", order.id(),
            "clientOrderId", order.futuresName(),
            "status", "PENDING_NEW".equals(status) ? "NEW" : status, "type", type(terms), "origType", type(terms),
            "origQty", quantity(order), "stopPrice", price(order, terms.stopPrice()),
            "time", Json.time(order.enteredNs()));
    }

    /** Only in this response is Binance's code a string. */
    static JsonObject cancelledAlgoOrder(final Order order, final String status) {
        return Json.with(algoOrder(order, status), "code", "200", "msg", "success");
    }

    /** Returns the distance of a trailing stop in percent; 0 for other orders. */
    static BigDecimal callbackRate(final Order order) {
        return FuturesOrderParser.CALLBACK_RATE.of(order.terms().instructions().trailingDelta());
    }

    private static JsonObject withTrailing(final Order order, final String rateField) {
        return callbackRate(order).signum() == 0 ? common(order) : Json.with(common(order),
            rateField, callbackRate(order), "activatePrice", price(order, order.terms().stopPrice()));
    }

    static JsonObject algoOrder(final Order order, final String status) {
        final OrderTerms terms = order.terms();
        return Json.with(withTrailing(order, "callbackRate"), "algoId", order.id(), "clientAlgoId", terms.name(),
            "algoType", "CONDITIONAL", "algoStatus", algoStatus(order, status), "orderType", type(terms),
            "quantity", quantity(order), "triggerPrice", price(order, terms.stopPrice()),
            "actualOrderId", order.isWorking() ? Long.toString(order.id()) : "",
            "createTime", Json.time(order.enteredNs()));
    }

    private static String algoStatus(final Order order, final String status) {
        return switch (status) {
            case "PENDING_NEW", "NEW", "PARTIALLY_FILLED" -> order.isWorking() ? "TRIGGERED" : "NEW";
            case "FILLED" -> "FINISHED";
            case "EXPIRED_IN_MATCH" -> "EXPIRED";
            default -> status;
        };
    }

    private static JsonObject common(final Order order) {
        final OrderTerms terms = order.terms();
        final String trigger = switch (terms.instructions().trigger()) {
            case LAST -> "CONTRACT_PRICE";
            case MARK -> "MARK_PRICE";
            case INDEX -> "INDEX_PRICE";
        };
        return Json.object("symbol", order.symbol().pair(), "side", terms.side().name(), "positionSide", "BOTH",
            "price", price(order, terms.price()), "avgPrice", order.averagePrice(),
            "executedQty", order.symbol().quantity().of(order.executed()), "cumQuote", order.notional(),
            "timeInForce", terms.isPostOnly() ? "GTX" : terms.timeInForce().name(),
            "reduceOnly", terms.instructions().isReduceOnly(), "closePosition", isWhole(order),
            "priceProtect", false, "workingType", trigger, "updateTime", Json.time(order.changedNs()));
    }

    private static boolean isWhole(final Order order) {
        return order.terms().instructions().tie() == PositionTie.WHOLE;
    }

    /** As at Binance, an order that closes the position has no quantity before it triggers. */
    private static BigDecimal quantity(final Order order) {
        final boolean isUnsized = isWhole(order) && !order.isWorking() && order.executed() == 0;
        return order.symbol().quantity().of(isUnsized ? 0 : order.terms().quantity());
    }

    private static String type(final OrderTerms terms) {
        return switch (terms.type()) {
            case MARKET -> "MARKET";
            case STOP -> "STOP_MARKET";
            case STOP_LIMIT, TRAILING_STOP_LIMIT -> "STOP";
            case MARKET_IF_TOUCHED -> "TAKE_PROFIT_MARKET";
            case LIMIT_IF_TOUCHED -> "TAKE_PROFIT";
            case TRAILING_STOP -> "TRAILING_STOP_MARKET";
            default -> "LIMIT";
        };
    }

    private static BigDecimal price(final Order order, final long units) {
        return order.symbol().price().of(units == OrderTerms.NONE ? 0 : units);
    }

    static JsonObject trade(final Execution trade, final String name) {
        final Order order = trade.order();
        final Symbol symbol = order.symbol();
        final Fill fill = trade.fill();
        return Json.object("symbol", name, "id", fill.tradeId(), "orderId", order.id(),
            "side", order.terms().side().name(), "positionSide", "BOTH", "price", symbol.price().of(fill.price()),
            "qty", symbol.quantity().of(fill.quantity()), "quoteQty", symbol.notional(fill.price(), fill.quantity()),
            "realizedPnl", symbol.quoteUnits().of(fill.profit()), "commission", fill.commission(symbol),
            "commissionAsset", symbol.quote(), "time", Json.time(order.changedNs()),
            "buyer", order.terms().side() == Side.BUY, "maker", fill.liquidity() == Liquidity.MAKER);
    }

    static BigDecimal fraction(final long millionths) {
        return BigDecimal.valueOf(millionths, MILLIONTHS);
    }
}
