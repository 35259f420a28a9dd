package io.everbook.gateway.random;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Trades over the WebSocket API, and checks the responses and the user stream. */
final class JsonTrader extends Trader {
    /** In the order of the engine's modes. */
    static final List<String> PREVENTIONS = List.of("NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT");

    private static final List<String> ASSETS = List.of("BTC", "ETH", "USDT");
    private static final int NOTIONAL_PLACES = Fields.PRICE_PLACES + Fields.QUANTITY_PLACES;

    private final Map<String, Step> requests = new LinkedHashMap<>();
    private final Map<String, JsonObject> responses = new HashMap<>();
    private final List<Fields> reports = new ArrayList<>();
    private final Map<Long, Fields> entries = new HashMap<>();
    private final Map<String, Set<Long>> lists = new HashMap<>();
    private JsonClient line;
    private long lastId;
    private long roundSequence;
    private long changeSequence;

    JsonTrader(final int session, final Oracle oracle, final Consumer<String> coverage) {
        super(session, oracle, coverage);
    }

    @Override
    SocketClient connect(final Gateway gateway, final Signer signer) {
        line = JsonClient.loggedOn(gateway.jsonPort(), session, signer);
        line.send("{\"id\":0,\"method\":\"userDataStream.subscribe\"}", true);
        assertThat(line.receive()).contains("\"status\":200");
        return line;
    }

    @Override
    void send(final Step request) {
        final String id = Long.toString(++lastId);
        requests.put(id, request);
        line.send(JsonClient.request(id, request.type(),
            request.text().replace('|', '&') + "&recvWindow=60000&timestamp=" + System.currentTimeMillis()), false);
    }

    @Override
    void receiveAll() {
        send(new Step(session, "openOrders.status", "symbol=BTCUSDT"));
        line.write(new byte[0], true);
        while (responses.size() < requests.size()) {
            final JsonObject message = JsonParser.parseString(line.receive()).getAsJsonObject();
            if (!message.has("event")) {
                final String id = message.get("id").getAsString();
                assertThat(requests.containsKey(id) && responses.put(id, message) == null)
                    .as("is the only response: %s", message).isTrue();
            } else if (Fields.of(message.get("event")).is("e", "executionReport")) {
                reports.add(Fields.of(message.get("event")));
            }
        }
    }

    @Override
    void check(final long fromSequence) {
        roundSequence = fromSequence;
        changeSequence = fromSequence;
        requests.forEach((id, request) -> inContext(request, responses.get(id),
            () -> checkResponse(request.type(), request.fields(), responses.get(id))));
        Oracle.Fact fact = null;
        for (final Fields report : reports) {
            // An order by amount that runs out of liquidity expires with its last fill, in a second report.
            final boolean isSecond = fact != null && fact.kind() == Oracle.Kind.TRADED && isByAmount(fact.order())
                && report.is("I", fact.id()) && report.is("x", "EXPIRED");
            if (!isSecond) {
                fact = nextFact(report, "I");
                checkReport(report, fact);
            }
        }
        requests.clear();
        responses.clear();
        reports.clear();
    }

    private void checkResponse(final String method, final Fields request, final JsonObject response) {
        if (response.has("error")) {
            checkError(method, request, response.getAsJsonObject("error"));
            return;
        }
        final JsonElement result = response.get("result");
        coverage.accept(method);
        switch (method) {
            case "order.place" -> checkPlaced(request, result, change(request));
            case "order.cancel" -> checkTarget(
                request, "orderId", "origClientOrderId", checkCancelled(request, result, change(request)));
            case "order.amend.keepPriority" -> checkAmended(request, result.getAsJsonObject().get("amendedOrder"));
            case "order.cancelReplace" -> checkReplaced(request, result.getAsJsonObject());
            case "openOrders.cancelAll" -> checkAllCancelled(request, result.getAsJsonArray());
            case "orderList.cancel" -> checkListCancelled(request, legs(result));
            case "order.status" -> atSomeMoment(roundSequence, moment -> checkStatus(request, result, moment));
            case "openOrders.status" ->
                atSomeMoment(roundSequence, moment -> checkOpenOrders(request, result.getAsJsonArray(), moment));
            case "account.status" -> atSomeMoment(roundSequence, moment -> checkBalances(result, moment));
            default -> checkList(request, legs(result));
        }
    }

    private Oracle.Moment change(final Fields request) {
        final Oracle.Moment moment = nextChange(request);
        changeSequence = moment.sequence();
        return moment;
    }

    private static JsonArray legs(final JsonElement list) {
        return list.getAsJsonObject().getAsJsonArray("orderReports");
    }

    private void checkError(final String method, final Fields request, final JsonObject error) {
        final int code = error.get("code").getAsInt();
        request.require(code <= -2010 && code != -2015 || code == -1013, "a well-formed request should be decided");
        if (code == -2021) {
            checkReplaced(request, error.getAsJsonObject("data"));
        } else if (error.has("data") && error.getAsJsonObject("data").has("order")) {
            atSomeMoment(roundSequence, moment -> checkOrder(error.getAsJsonObject("data").get("order"), moment));
        }
        final long id = request.has("orderId") ? request.number("orderId")
            : idsByName.getOrDefault(request.get("origClientOrderId"), 0L);
        if (entries.containsKey(id) && request.is("symbol", entries.get(id).get("symbol"))
            && request.has("orderId") != request.has("origClientOrderId")) {
            request.require(!"order.status".equals(method), "the order should be found");
            if (error.get("msg").getAsString().startsWith("Unknown order")) {
                atSomeMoment(changeSequence, moment -> request.require(!moment.orders().get(id).isLive()
                    || !request.has("orderId") && !moment.orders().get(id).isNamed(request.get("origClientOrderId")),
                    "a live order should be found"));
            }
        }
    }

    /** A query changes nothing, so the journal does not show when it was answered. */
    private void atSomeMoment(final long fromSequence, final Consumer<Oracle.Moment> check) {
        final Set<String> differences = new LinkedHashSet<>();
        for (final Oracle.Moment moment : oracle.since(fromSequence)) {
            try {
                check.accept(moment);
                return;
            } catch (final AssertionError difference) {
                differences.add(difference.getMessage());
            }
        }
        throw new AssertionError("the engine was never in this state: " + differences);
    }

    private void checkPlaced(final Fields request, final JsonElement result, final Oracle.Moment moment) {
        final long id = Fields.of(result).number("orderId");
        final OrderState order = facts(moment, Oracle.Kind.ACCEPTED, id).findFirst().orElseThrow().order();
        entries.put(id, request);
        nameOrder(request, "newClientOrderId", order);
        request.expect("symbol", pair(order)).expect("side", order.entry.side()).expectPrice("price", order.price)
            .expectQuantity("quantity", isByAmount(order) ? 0 : order.quantity);
        assertThat(order.entry.type()).isEqualTo(engineType(request));
        checkOrder(result, moment);
        final Oracle.Live live = moment.live().get(id);
        if (live != null) {
            final int mode = PREVENTIONS.indexOf(request.get("selfTradePreventionMode"));
            request.expectQuantity("icebergQty", live.details().displayQuantity())
                .expectUnits("trailingDelta", live.details().trailing(), 0)
                .expectPrice("stopPrice", request.has("trailingDelta") ? 0 : live.details().stopPrice())
                .require(request.is("type", "LIMIT_MAKER") == live.details().isPostOnly(), "post-only should apply")
                .require(mode < 0 || mode == live.details().selfTradePrevention().ordinal(), "the mode should apply")
                .require(request.get("timeInForce").matches("(GTC)?"), "the order should not rest");
        }
        if (result.getAsJsonObject().has("fills")) {
            assertThat(result.getAsJsonObject().getAsJsonArray("fills").asList().stream().map(Fields::of)
                .map(fill -> trade(fill, "tradeId", "price", "qty")))
                .isEqualTo(facts(moment, Oracle.Kind.TRADED, id).map(Oracle.Fact::trade).toList());
        }
    }

    private static OrderType engineType(final Fields request) {
        final boolean hasLimit = request.has("price");
        if (request.has("trailingDelta")) {
            return hasLimit ? OrderType.TRAILING_STOP_LIMIT : OrderType.TRAILING_STOP;
        }
        return switch (request.get("type").replace("_LIMIT", "")) {
            case "STOP_LOSS" -> hasLimit ? OrderType.STOP_LIMIT : OrderType.STOP;
            case "TAKE_PROFIT" -> hasLimit ? OrderType.LIMIT_IF_TOUCHED : OrderType.MARKET_IF_TOUCHED;
            default -> hasLimit ? OrderType.LIMIT : OrderType.MARKET;
        };
    }

    private void checkList(final Fields request, final JsonArray legs) {
        final Oracle.Moment moment = change(request);
        final Set<Long> ids = new HashSet<>();
        request.require(lists.put(request.get("listClientOrderId"), ids) == null, "a repeat should be rejected");
        for (final String name : List.of("above", "below", "working", "pending", "pendingAbove", "pendingBelow")) {
            if (request.has(name + "Type")) {
                final Fields leg = asOrder(request, name);
                final JsonElement result = legs.asList().stream()
                    .filter(each -> Fields.of(each).is("clientOrderId", leg.get("newClientOrderId"))).findAny()
                    .orElseThrow();
                checkPlaced(leg, result, moment);
                ids.add(Fields.of(result).number("orderId"));
            }
        }
    }

    /** Returns a leg's parameters under the names that a single order has. */
    private static Fields asOrder(final Fields list, final String leg) {
        final String prefix = leg.startsWith("pending") ? leg + "|pending" : leg;
        return Fields.parse(Pattern.compile("\\|(?:" + prefix + ")(.)").matcher(list.toString())
            .replaceAll(first -> "|" + first.group(1).toLowerCase(Locale.ROOT)))
            .with("newClientOrderId=" + list.get(leg + "ClientOrderId"));
    }

    private void checkListCancelled(final Fields request, final JsonArray legs) {
        final Oracle.Moment moment = change(request);
        final Set<Long> ids = lists.get(request.get("listClientOrderId"));
        legs.forEach(leg -> assertThat(ids).contains(checkCancelled(request, leg, moment).id()));
        assertThat(ids).as("the legs of a cancelled list").noneMatch(moment.live()::containsKey);
    }

    private OrderState checkCancelled(final Fields request, final JsonElement result, final Oracle.Moment moment) {
        final OrderState order = checkOrder(result, moment);
        request.expect("symbol", pair(order));
        assertThat(facts(moment, Oracle.Kind.ENDED, order.id())).as("the cancellation").hasSize(1);
        return order;
    }

    private void checkAllCancelled(final Fields request, final JsonArray cancelled) {
        if (cancelled.isEmpty()) {
            atSomeMoment(changeSequence, moment -> checkOpenOrders(request, cancelled, moment));
        } else {
            final Oracle.Moment moment = change(request);
            assertThat(cancelled.asList().stream().map(each -> checkCancelled(request, each, moment).id()).sorted())
                .isEqualTo(openOrders(request, oracle.at(moment.sequence() - 1)));
        }
    }

    private void checkAmended(final Fields request, final JsonElement result) {
        final Oracle.Moment moment = change(request);
        final Oracle.Fact fact = moment.facts().stream().filter(Oracle.Fact::isAnswer).findAny().orElseThrow();
        checkTarget(request, "orderId", "origClientOrderId", fact.order());
        request.expect("symbol", pair(fact.order()));
        if (fact.order().isLive()) {
            request.expectQuantity("newQty", fact.order().quantity).require(
                fact.order().quantity < fact.before().quantity && fact.order().price == fact.before().price,
                "an amend should only reduce the quantity");
            if (request.has("newClientOrderId")) {
                nameOrder(request, "newClientOrderId", fact.order());
            }
        } else {
            request.require(request.units("newQty", Fields.QUANTITY_PLACES) <= fact.order().executed,
                "only a quantity that is already executed should end the order");
        }
        final JsonObject order = result.getAsJsonObject().deepCopy();
        order.remove("origClientOrderId");
        checkOrder(order, moment);
    }

    private void checkReplaced(final Fields request, final JsonObject result) {
        final Oracle.Moment moment = change(request);
        if (Fields.of(result).is("cancelResult", "SUCCESS")) {
            checkTarget(request, "cancelOrderId", "cancelOrigClientOrderId",
                checkCancelled(request, result.get("cancelResponse"), moment));
        } else {
            request.expect("cancelReplaceMode", "ALLOW_FAILURE");
            assertThat(moment.facts()).noneMatch(fact -> fact.order().end == EndReason.REPLACED);
        }
        checkPlaced(request, result.get("newOrderResponse"), moment);
    }

    private void checkStatus(final Fields request, final JsonElement result, final Oracle.Moment moment) {
        final OrderState order = checkOrder(result, moment);
        checkTarget(request.expect("symbol", pair(order)), "orderId", "origClientOrderId", order);
    }

    private void checkOpenOrders(final Fields request, final JsonArray orders, final Oracle.Moment moment) {
        final List<Long> expected = openOrders(request, moment);
        request.require(orders.size() == expected.size() && expected.equals(
            orders.asList().stream().map(each -> checkOrder(each, moment).id()).sorted().toList()),
            "the open orders should be " + expected);
    }

    private List<Long> openOrders(final Fields request, final Oracle.Moment moment) {
        return moment.live().keySet().stream().map(moment.orders()::get)
            .filter(order -> order.entry.session() == session && request.is("symbol", pair(order)))
            .map(OrderState::id).sorted().toList();
    }

    private void checkBalances(final JsonElement account, final Oracle.Moment moment) {
        final JsonArray rows = account.getAsJsonObject().getAsJsonArray("balances");
        assertThat(rows).hasSameSizeAs(ASSETS);
        rows.asList().stream().map(Fields::of).forEach(row -> {
            final Oracle.Balance balance = moment.balances().get(session).get(ASSETS.indexOf(row.get("asset")));
            final int places = row.is("asset", "USDT") ? 6 : Fields.QUANTITY_PLACES;
            row.expectUnits("free", balance.free(), places).expectUnits("locked", balance.locked(), places);
        });
    }

    private OrderState checkOrder(final JsonElement result, final Oracle.Moment moment) {
        final Fields shown = Fields.of(result);
        final OrderState order = moment.orders().get(shown.number("orderId"));
        shown.require(order != null && entries.containsKey(order.id()), "the session should have this order");
        final Oracle.Live live = moment.live().get(order.id());
        final String name = shown.get(shown.has("origClientOrderId") ? "origClientOrderId" : "clientOrderId");
        shown.expect("symbol", pair(order)).expect("side", order.entry.side()).expectPrice("price", order.price)
            .expect("type", entries.get(order.id()).get("type")).expectQuantity("origQty", order.quantity)
            .expectQuantity("executedQty", order.executed)
            .expectUnits("cummulativeQuoteQty", order.notional, NOTIONAL_PLACES)
            .require(order.isNamed(name), "the client id should be the engine's")
            .require(shown.get("status").matches(statuses(order)), "status should be " + statuses(order))
            .require(shown.is("status", "PENDING_NEW") == (live != null && live.details().isPendingLeg()),
                "PENDING_NEW should mean a waiting leg");
        return order;
    }

    private void checkReport(final Fields report, final Oracle.Fact fact) {
        final OrderState order = fact.order();
        final String statuses =
            statuses(order) + (isByAmount(order) && fact.kind() == Oracle.Kind.TRADED ? "|PARTIALLY_FILLED" : "");
        final String types = switch (fact.kind()) {
            case ACCEPTED, TRIGGERED -> "NEW";
            case TRADED -> "TRADE";
            case AMENDED -> "REPLACED";
            case DECREMENTED -> "TRADE_PREVENTION";
            case ENDED -> "CANCELED|EXPIRED|TRADE_PREVENTION";
            case BUSTED -> "TRADE_CANCEL";
            case CORRECTED -> "TRADE_CORRECT";
        };
        report.expect("i", order.id()).expect("s", pair(order)).expect("S", order.entry.side())
            .expect("o", entries.get(order.id()).get("type")).expectPrice("p", order.price)
            .expectQuantity("q", order.quantity).expectQuantity("z", order.executed)
            .expectUnits("Z", order.notional, NOTIONAL_PLACES)
            .require(order.isNamed(report.get(report.is("x", "CANCELED") ? "C" : "c")), "it should name the order")
            .require(report.get("x").matches(types), "x should be " + types)
            .require(report.get("X").matches(statuses), "X should be " + statuses)
            .require(fact.trade() == null || fact.trade().equals(trade(report, "t", "L", "l")),
                "the trade should be " + fact.trade());
    }

    /** Returns a pattern of the statuses that are true of the order. */
    private String statuses(final OrderState order) {
        if (order.end != null) {
            return order.end == EndReason.SELF_TRADE ? "EXPIRED_IN_MATCH" : "CANCELED|EXPIRED";
        }
        if (order.executed == 0) {
            return "NEW|PENDING_NEW";
        }
        if (order.isLive()) {
            return "PARTIALLY_FILLED";
        }
        return isByAmount(order) ? "FILLED|EXPIRED" : "FILLED";
    }

    private boolean isByAmount(final OrderState order) {
        assertThat(entries.containsKey(order.id())).as("was confirmed: %s", order).isTrue();
        return entries.get(order.id()).has("quoteOrderQty");
    }

    private static Stream<Oracle.Fact> facts(final Oracle.Moment moment, final Oracle.Kind kind, final long orderId) {
        return moment.facts().stream().filter(fact -> fact.kind() == kind && fact.order().id() == orderId);
    }

    private static Oracle.Trade trade(final Fields fill, final String id, final String price, final String quantity) {
        return new Oracle.Trade(
            fill.number(id), fill.units(price, Fields.PRICE_PLACES), fill.units(quantity, Fields.QUANTITY_PLACES));
    }

    private static String pair(final OrderState order) {
        return order.symbol().replace("/", "");
    }
}
