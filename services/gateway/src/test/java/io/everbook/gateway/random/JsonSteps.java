package io.everbook.gateway.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Generates the requests of one JSON session, without knowing their outcomes. */
final class JsonSteps implements Supplier<Step> {
    private final List<Step> sent = new ArrayList<>();
    private final List<String> orders = new ArrayList<>();
    private final List<String> lists = new ArrayList<>(List.of("none"));
    private final int session;
    private final Choices any;

    JsonSteps(final int session, final Random random) {
        this.session = session;
        any = new Choices(random);
    }

    @Override
    public Step get() {
        final boolean buys = any.oneIn(2);
        final Step step = switch (orders.isEmpty() ? -1 : any.below(32)) {
            case 0, 1, 2 -> step("order.cancel", target() + "|newClientOrderId=" + any.name());
            case 3, 4, 5, 6 -> step("order.amend.keepPriority", target() + "|newQty=" + (1 + any.below(5))
                + (any.oneIn(2) ? "|newClientOrderId=" + orderName() : ""));
            case 7, 8, 9 -> step("order.cancelReplace", target().replace("|o", "|cancelO") + "|cancelReplaceMode="
                + any.of("STOP_ON_FAILURE", "ALLOW_FAILURE") + order(buys));
            case 10, 11, 12 -> step("order.status", target());
            case 13 -> step(any.of("openOrders.status", "openOrders.status", "openOrders.cancelAll"), "");
            case 14, 15 -> any.recent(sent);
            case 16 ->
                list("oco", "|side=" + side(buys) + "|quantity=" + any.quantity() + pair("above", "below", buys));
            case 17 -> list("oto", working(buys) + (any.oneIn(2) ? limit("pending", !buys) : stop("pending", !buys)));
            case 18 -> list("otoco", working(buys) + pair("pendingAbove", "pendingBelow", !buys));
            case 19 -> step("orderList.cancel", "|listClientOrderId=" + any.recent(lists));
            case 20 -> new Step(session, "account.status", "omitZeroBalances=false");
            default -> step("order.place", order(buys));
        };
        sent.add(step);
        return step;
    }

    private Step step(final String method, final String text) {
        return new Step(session, method, "symbol=" + any.coin() + "USDT" + text);
    }

    private String orderName() {
        orders.add(any.name());
        return orders.get(orders.size() - 1);
    }

    private String target() {
        final String byName = "|origClientOrderId=" + any.recent(orders);
        final String byId = "|orderId=@" + any.recent(orders);
        return any.of(byName, byName, byName, byId, byId + byName);
    }

    private static String side(final boolean buys) {
        return buys ? "BUY" : "SELL";
    }

    private String order(final boolean buys) {
        final String quantity = "|quantity=" + any.quantity();
        final String price = quantity + "|price=" + any.price(buys);
        final String optionalLimit = any.of(quantity, "_LIMIT|timeInForce=GTC" + price);
        final String type = switch (any.below(12)) {
            case 0 -> "MARKET" + any.of(quantity, "|quoteOrderQty=" + 300 * any.quantity());
            case 1 -> "STOP_LOSS" + optionalLimit + "|stopPrice=" + any.price(!buys);
            case 2 -> "TAKE_PROFIT" + optionalLimit + "|stopPrice=" + any.price(buys);
            case 3 -> any.of("STOP_LOSS", "TAKE_PROFIT") + optionalLimit + "|trailingDelta=" + 100 * any.quantity();
            case 4 -> "LIMIT_MAKER" + price;
            case 5 -> "LIMIT|timeInForce=" + any.of("IOC", "FOK") + price;
            default -> "LIMIT|timeInForce=GTC" + price + any.rarely(5, "|icebergQty=1");
        };
        return "|newClientOrderId=" + orderName() + "|side=" + side(buys) + "|type=" + type + any.rarely(3,
            "|selfTradePreventionMode=" + JsonTrader.PREVENTIONS.get(any.below(JsonTrader.PREVENTIONS.size())));
    }

    private Step list(final String kind, final String legs) {
        lists.add(any.name());
        return step("orderList.place." + kind, "|listClientOrderId=" + lists.get(lists.size() - 1) + legs);
    }

    private String working(final boolean buys) {
        return "|workingSide=" + side(buys) + "|workingQuantity=" + any.quantity() + limit("working", buys)
            + "|pendingSide=" + side(!buys) + "|pendingQuantity=" + any.quantity();
    }

    private String pair(final String above, final String below, final boolean buys) {
        return limit(buys ? below : above, buys) + stop(buys ? above : below, buys);
    }

    private String limit(final String leg, final boolean buys) {
        return leg(leg, "|Type=" + any.of("LIMIT|TimeInForce=GTC", "LIMIT_MAKER") + "|Price=" + any.price(buys));
    }

    private String stop(final String leg, final boolean buys) {
        return leg(leg, "|StopPrice=" + any.price(!buys) + "|Type=STOP_LOSS"
            + any.rarely(2, "_LIMIT|TimeInForce=GTC|Price=" + any.price(buys)));
    }

    private String leg(final String leg, final String fields) {
        return (fields + "|ClientOrderId=" + orderName()).replace("|", "|" + leg);
    }
}
