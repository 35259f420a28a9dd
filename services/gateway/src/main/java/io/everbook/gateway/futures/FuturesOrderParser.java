package io.everbook.gateway.futures;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.StopTrigger;
import io.everbook.api.internal.Feature;
import io.everbook.engine.ListingDetails;
import io.everbook.engine.VenueView;
import io.everbook.gateway.json.ApiError;
import io.everbook.gateway.json.ApiException;
import io.everbook.gateway.json.Params;
import io.everbook.gateway.json.SharedHandlers;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** Translates the parameters of one new order into a command that lacks only its client id. */
final class FuturesOrderParser {
    static final String TRAILING = "TRAILING_STOP_MARKET";
    /** A callback rate is a percentage, and the engine counts basis points. */
    static final Decimals CALLBACK_RATE = new Decimals(2);
    static final String[] PLAIN_TYPES = {"LIMIT", "MARKET"};
    static final String[] ALGO_TYPES = {"STOP", "STOP_MARKET", "TAKE_PROFIT", "TAKE_PROFIT_MARKET", TRAILING};
    static final String[] TIMES_IN_FORCE = {"GTC", "IOC", "FOK", "GTX"};
    /** GTE_GTC means that the order is good until its position ends. */
    static final String[] ALGO_TIMES_IN_FORCE = {"GTC", "IOC", "FOK", "GTX", "GTE_GTC"};
    static final String ONE_WAY = "Hedge mode is not supported: an account has one net position in each symbol.";

    private static final int CALLBACK_MAX = 9_999;

    private final Params params;
    private final Symbol symbol;
    private final OrderKind kind;
    /** Tests whether a price is already past the one at which a trailing stop is to begin. */
    private LongPredicate isPastActivation = price -> false;

    FuturesOrderParser(final Params params, final Symbol symbol, final OrderKind kind) {
        this.params = params;
        this.symbol = symbol;
        this.kind = kind;
    }

    Function<UUID, Command<?>> parse(final int logicVersion) {
        requireOneWay(params);
        requireOff("priceProtect", "use workingType=MARK_PRICE");
        params.word("newOrderRespType", "RESULT", "ACK");
        final String type = type();
        final Side side = side(params);
        final boolean closes = closesPosition(type);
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
        final NewSpecialOrder order = (TRAILING.equals(type) ? trailing(side) : typed(type, price))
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

    private String type() {
        if (kind == OrderKind.ALGO) {
            params.requiredWord("algoType", "CONDITIONAL");
            return params.requiredWord("type", ALGO_TYPES);
        }
        FuturesError.NEEDS_ALGO_ROUTE.unless(!List.of(ALGO_TYPES).contains(params.peek("type")),
            "Order type not supported for this endpoint. Use /fapi/v1/algoOrder.");
        return params.requiredWord("type", PLAIN_TYPES);
    }

    private boolean closesPosition(final String type) {
        if (!params.flag("closePosition", false)) {
            return false;
        }
        FuturesError.CANNOT_CLOSE_POSITION.unless(type.endsWith("_MARKET") && !TRAILING.equals(type),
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

    /** Binance has renamed activationPrice, which ccxt still sends. */
    private NewSpecialOrder trailing(final Side side) {
        final long rate = params.decimal("callbackRate", CALLBACK_RATE);
        if (rate < 1 || rate > CALLBACK_MAX) {
            throw Params.malformed("callbackRate",
                "is " + CALLBACK_RATE.format(rate) + ", but must be from 0.01 to 99.99 percent");
        }
        final NewSpecialOrder order = new NewSpecialOrder().trailing((int) rate);
        final String name = params.has("activationPrice") ? "activationPrice" : "activatePrice";
        if (params.has(name)) {
            final long activation = params.decimal(name, symbol.price());
            isPastActivation = price -> side == Side.SELL ? price > activation : price < activation;
            order.followFrom(activation);
        }
        return order;
    }

    /** The engine would wait for the price to come back, and the stop would not trail meanwhile. */
    void requireNotActivated(final ExchangeView exchange) {
        final ListingDetails details = exchange.view().listingDetails(symbol.id());
        if (details != null && details.referencePrice() != VenueView.NO_PRICE
            && isPastActivation.test(details.referencePrice())) {
            throw ApiException.rejected(ApiError.ORDER_REJECTED, Reason.WOULD_TRIGGER, null);
        }
    }

    private NewSpecialOrder typed(final String type, final long price) {
        final long trigger = kind == OrderKind.ALGO ? params.decimal("triggerPrice", symbol.price()) : 0;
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

    private void requireOff(final String name, final String alternative) {
        if (params.flag(name, false)) {
            throw Params.malformed(name, "is true, which is not supported; " + alternative);
        }
    }
}
