package io.everbook.gateway.json;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.gateway.venue.ClientIds;
import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.OrderTerms;
import io.everbook.gateway.venue.Symbol;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes commands of the parameters of new orders, and notes their names in a memo.
 */
final class OrderForms {
    static final String[] TYPES =
        {"LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT"};
    /** In the order of the schema's modes. */
    static final String[] PREVENTIONS = {"NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT"};

    private static final List<String> SPECIAL = List.of(
        "quoteOrderQty", "stopPrice", "trailingDelta", "icebergQty", "selfTradePreventionMode", "reduceOnly");

    private final Params params;
    private final Symbol symbol;
    private final Memo memo;

    OrderForms(final Params params, final Symbol symbol, final Memo memo) {
        this.params = params;
        this.symbol = symbol;
        this.memo = memo;
    }

    static String newName() {
        return new UUID(ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE, ThreadLocalRandom.current().nextLong())
            .toString();
    }

    Command<?> order() {
        if (SPECIAL.stream().anyMatch(params::has)) {
            return special();
        }
        final String type = params.requiredWord("type", TYPES);
        if (!type.startsWith("LIMIT") && !"MARKET".equals(type)) {
            throw Fault.MISSING.of("Mandatory parameter 'stopPrice' or 'trailingDelta' was not sent.");
        }
        final NewOrder order = new NewOrder().clientOrderId(id("newClientOrderId")).side(side("side"))
            .quantity(quantity("quantity")).timeInForce(timeInForce("timeInForce"))
                .postOnly("LIMIT_MAKER".equals(type));
        return "MARKET".equals(type) ? order.market() : order.limit(price("price"));
    }

    NewSpecialOrder special() {
        final NewSpecialOrder order = typed(params.requiredWord("type", TYPES)).clientOrderId(id("newClientOrderId"))
            .side(side("side")).timeInForce(timeInForce("timeInForce"));
        if (params.has("quoteOrderQty")) {
            order.quoteAmount(params.decimal("quoteOrderQty", symbol.quoteUnits()));
        } else {
            order.quantity(quantity("quantity"));
        }
        if (params.has("icebergQty")) {
            final long shown = quantity("icebergQty");
            order.iceberg(shown == 0 ? OrderTerms.NONE : shown);
        }
        if (params.has("selfTradePreventionMode")) {
            order.selfTradePrevention(SelfTradePrevention.values()[
                List.of(PREVENTIONS).indexOf(params.word("selfTradePreventionMode", PREVENTIONS))]);
        }
        return "true".equals(params.word("reduceOnly", "false", "true")) ? order.reduceOnly() : order;
    }

    private NewSpecialOrder typed(final String type) {
        final NewSpecialOrder order = new NewSpecialOrder();
        if (params.has("trailingDelta") && !type.startsWith("LIMIT") && !"MARKET".equals(type)) {
            final int distance = (int) Math.min(Integer.MAX_VALUE, params.whole("trailingDelta"));
            final NewSpecialOrder stop =
                type.endsWith("LIMIT") ? order.trailingLimit(distance, price("price")) : order.trailing(distance);
            return params.has("stopPrice") ? stop.followFrom(price("stopPrice")) : stop;
        }
        return switch (type) {
            case "LIMIT" -> order.limit(price("price"));
            case "LIMIT_MAKER" -> order.limit(price("price")).postOnly();
            case "STOP_LOSS" -> order.stop(price("stopPrice"));
            case "STOP_LOSS_LIMIT" -> order.stopLimit(price("stopPrice"), price("price"));
            case "TAKE_PROFIT" -> order.marketIfTouched(price("stopPrice"));
            case "TAKE_PROFIT_LIMIT" -> order.limitIfTouched(price("stopPrice"), price("price"));
            default -> order.market();
        };
    }

    NewOrderList list(final Contingency kind) {
        if (kind == Contingency.OCO) {
            final Side side = side("side");
            final long quantity = quantity("quantity");
            return new NewOrderList().oco(leg("above", side, quantity), leg("below", side, quantity));
        }
        final OrderLeg working = leg("working", side("workingSide"), quantity("workingQuantity"));
        final Side side = side("pendingSide");
        final long quantity = quantity("pendingQuantity");
        return kind == Contingency.OTO ? new NewOrderList().oto(working, leg("pending", side, quantity))
            : new NewOrderList()
                .otoco(working, leg("pendingAbove", side, quantity), leg("pendingBelow", side, quantity));
    }

    private OrderLeg leg(final String name, final Side side, final long quantity) {
        final String type = params.requiredWord(name + "Type", TYPES);
        final OrderLeg leg = new OrderLeg().clientOrderId(id(name + "ClientOrderId")).side(side).quantity(quantity)
            .timeInForce(timeInForce(name + "TimeInForce")).postOnly("LIMIT_MAKER".equals(type));
        return switch (type) {
            case "MARKET" -> leg.market();
            case "STOP_LOSS" -> leg.stop(price(name + "StopPrice"));
            case "STOP_LOSS_LIMIT" -> leg.stopLimit(price(name + "StopPrice"), price(name + "Price"));
            case "TAKE_PROFIT" -> leg.marketIfTouched(price(name + "StopPrice"));
            case "TAKE_PROFIT_LIMIT" -> leg.limitIfTouched(price(name + "StopPrice"), price(name + "Price"));
            default -> leg.limit(price(name + "Price"));
        };
    }

    private UUID id(final String parameter) {
        final String name = params.name(parameter, OrderForms::newName);
        memo.add(Memo.CL_ORD_ID, name);
        return ClientIds.of(name);
    }

    private Side side(final String name) {
        return Side.valueOf(params.requiredWord(name, "BUY", "SELL"));
    }

    private TimeInForce timeInForce(final String name) {
        return TimeInForce.valueOf(params.word(name, "GTC", "IOC", "FOK"));
    }

    private long price(final String name) {
        return params.decimal(name, symbol.price());
    }

    private long quantity(final String name) {
        return params.decimal(name, symbol.quantity());
    }
}
