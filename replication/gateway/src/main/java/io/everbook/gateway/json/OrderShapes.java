package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.venue.Decimals;
import io.everbook.gateway.venue.Execution;
import io.everbook.gateway.venue.Fill;
import io.everbook.gateway.venue.Order;
import io.everbook.gateway.venue.OrderTerms;
import io.everbook.gateway.venue.Symbol;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;

import java.math.BigDecimal;

/**
 * Orders and their trades as JSON has them.
 */
final class OrderShapes {
    private OrderShapes() {
    }

    static JsonObject ack(final Order order, final long timeNs) {
        return Json.object("symbol", order.symbol().pair(), "orderId", order.id(), "orderListId", listId(order),
            "clientOrderId", order.terms().name(), "transactTime", Json.ms(timeNs));
    }

    static JsonObject result(final Order order, final long timeNs) {
        return terms(ack(order, timeNs), order);
    }

    static JsonObject cancelled(final Order order, final String request, final long timeNs) {
        return Json.with(result(order, timeNs), "origClientOrderId", order.terms().name(), "clientOrderId", request);
    }

    static JsonObject status(final Order order) {
        final JsonObject status = ack(order, 0);
        status.remove("transactTime");
        return Json.with(terms(status, order), "time", Json.ms(order.enteredNs()),
            "updateTime", Json.ms(order.changedNs()), "isWorking", order.isWorking());
    }

    private static JsonObject terms(final JsonObject to, final Order order) {
        final Symbol symbol = order.symbol();
        final OrderTerms terms = order.terms();
        return Json.with(to, "price", number(symbol.price(), terms.price()),
            "origQty", symbol.quantity().of(terms.quantity()), "executedQty", symbol.quantity().of(order.executed()),
            "cummulativeQuoteQty", order.notional(), "status", state(order), "timeInForce", terms.timeInForce().name(),
            "type", type(terms), "side", terms.side().name(), "stopPrice", number(symbol.price(), terms.stopPrice()),
            "icebergQty", number(symbol.quantity(), terms.displayQuantity()),
            "workingTime", order.isWorking() ? Json.ms(order.enteredNs()) : -1);
    }

    static JsonObject fill(final Execution trade) {
        final Symbol symbol = trade.order().symbol();
        final Fill fill = trade.fill();
        return Json.object("price", symbol.price().of(fill.price()), "qty", symbol.quantity().of(fill.quantity()),
            "commission", symbol.quoteUnits().of(fill.fee()), "commissionAsset", symbol.quote(),
            "tradeId", fill.tradeId());
    }

    static JsonObject trade(final Execution trade) {
        final Order order = trade.order();
        final Fill fill = trade.fill();
        final JsonObject shape = fill(trade);
        return Json.with(shape, "id", shape.remove("tradeId"), "symbol", order.symbol().pair(), "orderId", order.id(),
            "orderListId", listId(order), "quoteQty", order.symbol().notional(fill.price(), fill.quantity()),
            "time", Json.ms(order.changedNs()), "isBuyer", order.terms().side() == Side.BUY,
            "isMaker", fill.liquidity() == Liquidity.MAKER, "isBestMatch", true);
    }

    static JsonObject report(final Execution execution, final long timeNs) {
        final Order order = execution.order();
        final Symbol symbol = order.symbol();
        final OrderTerms terms = order.terms();
        final Fill fill = execution.fill() == null ? new Fill(0, -1, 0, 0, Liquidity.NULL_VAL, 0) : execution.fill();
        return Json.object("e", "executionReport", "E", Json.ms(timeNs), "s", symbol.pair(), "c", terms.name(),
            "S", terms.side().name(), "o", type(terms), "f", terms.timeInForce().name(),
            "q", symbol.quantity().of(terms.quantity()), "p", number(symbol.price(), terms.price()),
            "P", number(symbol.price(), terms.stopPrice()), "F", number(symbol.quantity(), terms.displayQuantity()),
            "g", listId(order), "C", execution.before().equals(terms.name()) ? "" : execution.before(),
            "x", kind(execution), "X", state(order), "r", order.ended() == null ? "NONE" : order.ended().name(),
            "i", order.id(), "l", symbol.quantity().of(fill.quantity()), "z", symbol.quantity().of(order.executed()),
            "L", symbol.price().of(fill.price()), "n", symbol.quoteUnits().of(fill.fee()),
            "N", execution.fill() == null ? null : symbol.quote(), "T", Json.ms(timeNs), "t", fill.tradeId(),
            "I", execution.id(), "w", order.isWorking() && order.isLive(), "m", fill.liquidity() == Liquidity.MAKER,
            "M", false, "O", Json.ms(order.enteredNs()), "Z", order.notional(),
            "Y", symbol.notional(fill.price(), fill.quantity()), "Q", "0");
    }

    private static String kind(final Execution execution) {
        return switch (execution.kind()) {
            case ACCEPTED, TRIGGERED -> "NEW";
            case TRADED -> "TRADE";
            case AMENDED -> "REPLACED";
            case DECREMENTED -> "TRADE_PREVENTION";
            case ENDED -> "CANCELED".equals(state(execution.order())) ? "CANCELED" : "EXPIRED";
            case BUSTED -> "TRADE_CANCEL";
            case CORRECTED -> "TRADE_CORRECT";
        };
    }

    private static String state(final Order order) {
        if (order.ended() == null) {
            return order.executed() == 0 ? "NEW" : order.isLive() ? "PARTIALLY_FILLED" : "FILLED";
        }
        return switch (order.ended()) {
            case REQUESTED, MASS_CANCEL, REPLACED, AMENDED_BELOW_EXECUTED, DISCONNECTED, DEAD_MANS_SWITCH,
                KILL_SWITCH ->
                "CANCELED";
            case SELF_TRADE -> "EXPIRED_IN_MATCH";
            default -> "EXPIRED";
        };
    }

    private static String type(final OrderTerms terms) {
        return switch (terms.type()) {
            case MARKET -> "MARKET";
            case STOP, TRAILING_STOP -> "STOP_LOSS";
            case STOP_LIMIT, TRAILING_STOP_LIMIT -> "STOP_LOSS_LIMIT";
            case MARKET_IF_TOUCHED -> "TAKE_PROFIT";
            case LIMIT_IF_TOUCHED -> "TAKE_PROFIT_LIMIT";
            default -> terms.isPostOnly() ? "LIMIT_MAKER" : "LIMIT";
        };
    }

    private static long listId(final Order order) {
        return order.terms().listId() == 0 ? -1 : order.terms().listId();
    }

    private static BigDecimal number(final Decimals decimals, final long units) {
        return decimals.of(units == OrderTerms.NONE ? 0 : units);
    }
}
