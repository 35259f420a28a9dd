package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.history.RecentOrders;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.perpetuals.MarketStatus;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles the requests for a session's past orders and trades: from the database if there is one, and otherwise from
 * memory. It is used only by the gateway's thread.
 */
final class HistoryApi {
    private final GatewayContext gateway;
    private final ExchangeView exchange;
    private final HistoryReplies replies;
    private final OrderStatuses statuses;

    HistoryApi(final GatewayContext gateway, final HistoryReplies replies, final OrderStatuses statuses) {
        this.gateway = gateway;
        exchange = gateway.exchange();
        this.replies = replies;
        this.statuses = statuses;
    }

    void trades(final ApiRequest call) {
        final int session = call.session();
        final Symbol symbol = call.params.symbol(exchange);
        final long orderId = call.params.whole("orderId", 0);
        final Page page = replies.page(call.params, "fromId", true);
        if (replies.hasDatabase()) {
            final Holder holder = holder(session);
            replies.fromDatabase(call, reader ->
                Json.array(reader.fills(session, holder, symbol, orderId, page).stream().map(OrderJsonEncoder::trade)));
        } else {
            remembered(call, recent -> replies.fromMemory(call, () ->
                Json.array(recent.fills(symbol, orderId, page).stream().map(OrderJsonEncoder::trade))));
        }
    }

    private Holder holder(final int session) {
        return new Holder(exchange.view().session(session).participant(), exchange.view().session(session).account());
    }

    void orders(final ApiRequest call) {
        orders(call, "orderId", OrderFilter.ALL, OrderJsonEncoder::status);
    }

    void orders(final ApiRequest call, final String fromId, final OrderFilter filter, final OrderFormat format) {
        final int session = call.session();
        final Symbol symbol = call.params.symbol(exchange);
        final Page page = replies.page(call.params, fromId, true);
        if (replies.hasDatabase()) {
            final Holder holder = holder(session);
            storedOrders(call, page, (reader, dated) -> reader.orders(session, holder, symbol, filter, dated).stream()
                .map(row -> format.encode(row.order(), row.status())));
        } else {
            recentOrders(call, recent -> recent.orders(symbol, filter, page), format.naming(List.of(symbol)));
        }
    }

    /** Where ids rise, orders that are missing before a page's first id do not belong on it. */
    private void storedOrders(
        final ApiRequest call, final Page page, final BiFunction<HistoryReader, Page, Stream<JsonElement>> rows) {
        final long risingId = exchange.view().firstRisingOrderId();
        replies.fromDatabase(call, reader -> Json.array(rows.apply(reader, page.fromId() < risingId ? page
            : new Page(page.fromId(), page.startNs(), page.endNs(), page.limit(),
                Math.max(page.sinceNs(), reader.enteredNs(risingId, page.fromId()))))));
    }

    void recentOrders(
        final ApiRequest call, final Function<RecentOrders, List<Order>> select, final OrderFormat format) {
        remembered(call, recent -> {
            final Function<Order, OrderStatus> status = statuses.copy(call.session());
            replies.fromMemory(call, () -> Json.array(
                select.apply(recent).stream().map(order -> format.encode(order, status.apply(order).name()))));
        });
    }

    /** The rows show the time of entry, by which they are paged. */
    void lists(final ApiRequest call) {
        final int session = call.session();
        final Page page = replies.page(call.params, "fromId", true);
        final Set<Integer> omitted = perpetuals();
        if (replies.hasDatabase()) {
            final List<Symbol> symbols = exchange.symbols().all();
            storedOrders(call, page, (reader, dated) -> reader.lists(session, omitted, dated).stream()
                .map(row -> list(row, session, symbols, row.enteredNs())));
        } else {
            remembered(call, recent -> replies.fromMemory(
                call, () -> Json.array(recent.lists(omitted, page).stream().map(HistoryApi::list))));
        }
    }

    void amendments(final ApiRequest call) {
        final int session = call.session();
        final Symbol symbol = call.params.symbol(exchange);
        final long orderId = call.params.whole("orderId");
        final Page page = replies.page(call.params, "fromExecutionId", false);
        requireDatabase();
        replies.fromDatabase(call, reader -> Json.array(reader.amendments(session, symbol, orderId, page).stream()
            .map(row -> Json.object("symbol", symbol.pair(), "orderId", orderId, "executionId", row.executionId(),
                "origClientOrderId", row.oldName(), "newClientOrderId", row.newName(), "origQty", row.oldQuantity(),
                "newQty", row.newQuantity(), "time", Json.time(row.timeNs())))));
    }

    void preventedMatches(final ApiRequest call) {
        final int session = call.session();
        final Symbol symbol = call.params.symbol(exchange);
        final long orderId = call.params.whole("orderId", 0);
        ApiError.MISSING.unless(orderId != 0 || call.params.has("preventedMatchId"),
            "Either 'orderId' or 'preventedMatchId' must be sent.");
        final Page page = replies.page(call.params, orderId == 0 ? "preventedMatchId" : "fromPreventedMatchId", false);
        requireDatabase();
        replies.fromDatabase(call, reader -> Json.array(
            reader.preventedMatches(session, symbol, orderId, page).stream().map(row -> prevented(row, symbol))));
    }

    private static JsonObject prevented(final HistoryReader.PreventedMatch row, final Symbol symbol) {
        final JsonObject match = Json.object("symbol", symbol.pair(), "preventedMatchId", row.id(),
            "takerOrderId", row.takerOrderId(), "makerSymbol", symbol.pair(), "makerOrderId", row.makerOrderId(),
            "selfTradePreventionMode", OrderRequestParser.prevention(row.mode()), "price", row.price(),
            "transactTime", Json.time(row.timeNs()));
        if (row.takerQuantity().signum() > 0) {
            Json.with(match, "takerPreventedQuantity", row.takerQuantity());
        }
        if (row.makerQuantity().signum() > 0) {
            Json.with(match, "makerPreventedQuantity", row.makerQuantity());
        }
        return match;
    }

    private void requireDatabase() {
        ApiError.UNSUPPORTED.unless(replies.hasDatabase(), "This method needs a gateway with a history database.");
    }

    /** Looks up an order that memory lacks. If the database cannot decide, the error from memory still holds. */
    void oldOrder(
        final ApiRequest call, final Map<Integer, Symbol> among, final Target target, final OrderFormat format,
        final ApiException ofMemory) {
        final int session = call.session();
        // The summary of a recent order has its id even if the request gives an earlier name.
        final long id = ofMemory.json().get("data") instanceof JsonObject data
            && data.get("order") instanceof JsonObject summary ? summary.get("orderId").getAsLong() : target.id;
        final Holder holder = holder(session);
        // A forced order is not among the session's events, so memory cannot always tell that it lacks one.
        final boolean mayBeForced = ofMemory.fault() == ApiError.NO_SUCH_ORDER && target.forcedId() != 0
            && (!exchange.knowsAll() || exchange.orderCache(session).hasForgotten());
        lookUp(call, ofMemory, mayBeForced, reader -> {
            final HistoryReader.OrderRow forced =
                target.forcedId() == 0 ? null : reader.forcedOrder(holder, among, target.forcedId());
            if (forced != null && target.isForced(forced.order())) {
                return format.encode(forced.order(), forced.status());
            }
            final HistoryReader.OrderRow row = mayBeForced ? null : reader.order(session, among, id, target.name);
            ApiError.NO_SUCH_ORDER.unless(row != null, "Order does not exist.");
            target.requireName(row.order().terms()::hasName);
            return format.encode(row.order(), row.status());
        });
    }

    void oldList(final ApiRequest call, final Target target, final ApiException ofMemory) {
        final int session = call.session();
        final List<Symbol> symbols = exchange.symbols().all();
        final Set<Integer> omitted = perpetuals();
        lookUp(call, ofMemory, false, reader -> {
            final HistoryReader.ListRow row = reader.list(session, target.id, target.name);
            ApiError.NO_SUCH_ORDER.unless(
                row != null && !omitted.contains(row.instrument()), "Order list does not exist.");
            target.requireName(row.name()::equals);
            return list(row, session, symbols, row.changedNs());
        });
    }

    private Set<Integer> perpetuals() {
        return exchange.perpetuals() == null ? Set.of()
            : exchange.perpetuals().markets().stream().map(MarketStatus::instrument).collect(Collectors.toSet());
    }

    private void lookUp(
        final ApiRequest call, final ApiException ofMemory, final boolean isInDoubt,
        final Function<HistoryReader, JsonElement> result) {
        if (!replies.hasDatabase() || ofMemory.fault() != ApiError.ARCHIVED && !isInDoubt) {
            throw ofMemory;
        }
        replies.fromDatabase(call, result, failure -> ofMemory);
    }

    /** One event of a session shows whether it had any in the records that the gateway has not read. */
    void remembered(final ApiRequest call, final Consumer<RecentOrders> then) {
        final Runnable step = () -> then.accept(new RecentOrders(exchange, call.session()));
        if (exchange.knowsAll() || exchange.orderCache(call.session()).lastEvent() >= 0) {
            step.run();
        } else {
            Submission.afterFence(gateway.correlator(), call, step);
        }
    }

    private static JsonObject list(
        final HistoryReader.ListRow row, final int session, final List<Symbol> symbols, final long timeNs) {
        return OrderJsonEncoder.list(
            new OrderLists.OrderList(row.id(), session, row.instrument(), row.name(), row.isOco(), timeNs,
                row.legs().stream().map(leg -> new OrderLists.Leg(leg.id(), leg.name(), leg.isLive())).toList()),
            symbols.stream().filter(each -> each.id() == row.instrument()).findAny().map(Symbol::pair)
                .orElse(row.pair()));
    }

    private static JsonObject list(final List<Order> legs) {
        final Order first = legs.get(0);
        OrderLists.OrderList list = new OrderLists.OrderList(first);
        for (final Order leg : legs) {
            list = list.with(leg);
        }
        return Json.with(
            OrderJsonEncoder.list(list, first.symbol().pair()), "transactionTime", Json.time(first.enteredNs()));
    }
}
