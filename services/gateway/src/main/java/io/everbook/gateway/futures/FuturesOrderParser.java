package io.everbook.gateway.futures;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.StopTrigger;
import io.everbook.api.internal.Feature;
import io.everbook.gateway.json.Params;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** Translates the parameters of a new order into a command that lacks only its client id. This class is stateless. */
final class FuturesOrderParser {
    static final String[] PLAIN_TYPES = {"LIMIT", "MARKET"};
    static final String[] ALGO_TYPES = {"STOP", "STOP_MARKET", "TAKE_PROFIT", "TAKE_PROFIT_MARKET"};
    static final String[] TIMES_IN_FORCE = {"GTC", "IOC", "FOK", "GTX"};
    /** GTE_GTC means that the order is good until its position ends. */
    static final String[] ALGO_TIMES_IN_FORCE = {"GTC", "IOC", "FOK", "GTX", "GTE_GTC"};
    static final String ONE_WAY = "Hedge mode is not supported: an account has one net position in each symbol.";

    private FuturesOrderParser() {
    }

    static Function<UUID, Command<?>> parse(
        final Params params, final Symbol symbol, final OrderKind kind, final int logicVersion) {
        requireOneWay(params);
        requireOff(params, "priceProtect", "use workingType=MARK_PRICE");
        params.word("newOrderRespType", "RESULT", "ACK");
        final String type = type(params, kind);
        final Side side = side(params);
        final boolean closes = closesPosition(params, type);
        final long quantity = closes ? 0 : params.decimal("quantity", symbol.quantity());
        final boolean isMarket = type.endsWith("MARKET");
        final long price = isMarket ? 0 : params.decimal("price", symbol.price());
        final String time = params.word("timeInForce", kind == OrderKind.ALGO ? ALGO_TIMES_IN_FORCE : TIMES_IN_FORCE);
        final boolean isTied = "GTE_GTC".equals(time);
        final boolean isPostOnly = "GTX".equals(time);
        final TimeInForce timeInForce = isPostOnly || isTied ? TimeInForce.GTC : TimeInForce.valueOf(time);
        final boolean reduces = params.flag("reduceOnly", false);
        final boolean isOnMark = "MARK_PRICE".equals(params.word("workingType", "CONTRACT_PRICE", "MARK_PRICE"));
        final SelfTradePrevention prevention = SharedHandlers.selfTradePrevention(params);
        if (kind == OrderKind.PLAIN && !reduces && prevention == null) {
            final NewOrder order = (isMarket ? new NewOrder().market() : new NewOrder().limit(price)).side(side)
                .quantity(quantity).timeInForce(timeInForce).postOnly(isPostOnly).instrument(symbol.id());
            return order::clientOrderId;
        }
        final NewSpecialOrder order =
            typed(type, price, kind == OrderKind.ALGO ? params.decimal("triggerPrice", symbol.price()) : 0)
                .side(side).quantity(quantity).timeInForce(timeInForce).instrument(symbol.id());
        if (isOnMark && kind == OrderKind.ALGO) {
            order.triggerOn(StopTrigger.MARK);
        }
        if (isPostOnly) {
            order.postOnly();
        }
        if (reduces) {
            order.reduceOnly();
        }
        if (closes || isTied) {
            tie(order, closes, logicVersion);
        }
        if (prevention != null) {
            order.selfTradePrevention(prevention);
        }
        return order::clientOrderId;
    }

    private static String type(final Params params, final OrderKind kind) {
        if (kind == OrderKind.ALGO) {
            params.requiredWord("algoType", "CONDITIONAL");
            return params.requiredWord("type", ALGO_TYPES);
        }
        FuturesError.NEEDS_ALGO_ROUTE.unless(!List.of(ALGO_TYPES).contains(params.peek("type")),
            "Order type not supported for this endpoint. Use /fapi/v1/algoOrder.");
        return params.requiredWord("type", PLAIN_TYPES);
    }

    private static boolean closesPosition(final Params params, final String type) {
        if (!params.flag("closePosition", false)) {
            return false;
        }
        FuturesError.CANNOT_CLOSE_POSITION.unless(type.endsWith("_MARKET"),
            "Parameter 'closePosition' needs the type STOP_MARKET or TAKE_PROFIT_MARKET, but it is " + type + ".");
        if (params.has("quantity")) {
            throw Params.malformed("quantity", "must not be sent with closePosition=true");
        }
        return true;
    }

    /** An earlier logic version would ignore the tie. */
    private static void tie(final NewSpecialOrder order, final boolean isWhole, final int logicVersion) {
        if (!Feature.POSITION_ORDERS.isIn(logicVersion)) {
            throw Params.malformed(isWhole ? "closePosition" : "timeInForce",
                "needs logic version " + Feature.POSITION_ORDERS.since() + ", but the exchange has " + logicVersion
                    + "; send a quantity with reduceOnly=true");
        }
        if (isWhole) {
            order.wholePosition();
        } else {
            order.tiedToPosition();
        }
    }

    private static NewSpecialOrder typed(final String type, final long price, final long trigger) {
        final NewSpecialOrder order = new NewSpecialOrder();
        return switch (type) {
            case "LIMIT" -> order.limit(price);
            case "STOP" -> order.stopLimit(trigger, price);
            case "STOP_MARKET" -> order.stop(trigger);
            case "TAKE_PROFIT" -> order.limitIfTouched(trigger, price);
            case "TAKE_PROFIT_MARKET" -> order.marketIfTouched(trigger);
            default -> order.market();
        };
    }

    static Side side(final Params params) {
        return Side.valueOf(params.requiredWord("side", "BUY", "SELL"));
    }

    static void requireOneWay(final Params params) {
        FuturesError.HEDGE_MODE.unless(!List.of("LONG", "SHORT").contains(params.peek("positionSide")),
            ONE_WAY + " Parameter 'positionSide' must be BOTH.");
        params.word("positionSide", "BOTH");
    }

    private static void requireOff(final Params params, final String name, final String alternative) {
        if (params.flag(name, false)) {
            throw Params.malformed(name, "is true, which is not supported; " + alternative);
        }
    }
}
