package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.PendingCancel;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/**
 * Encodes orders, order lists and trades in Binance's JSON formats. Query threads may call the static methods, and
 * only the gateway's thread uses an instance.
 */
final class OrderJsonEncoder {
    private final ExchangeView exchange;
    private final OrderStatuses statuses;

    OrderJsonEncoder(final ExchangeView exchange, final OrderStatuses statuses) {
        this.exchange = exchange;
        this.statuses = statuses;
    }

    static JsonObject ack(final Order order, final long timeNs) {
        return Json.object("symbol", order.symbol().pair(), "orderId", order.id(), "orderListId", listId(order),
            "clientOrderId", order.terms().name(), "transactTime", Json.time(timeNs));
    }

    JsonObject result(final Order order, final long timeNs) {
        return terms(ack(order, timeNs), order, statuses.of(order).name());
    }

    JsonObject cancelled(final Order order, final String request, final long timeNs) {
        return Json.with(result(order, timeNs), "origClientOrderId", order.terms().name(), "clientOrderId", request);
    }

    JsonObject status(final Order order) {
        return encode(order, OrderJsonEncoder::status);
    }

    JsonObject encode(final Order order, final OrderFormat format) {
        return format.encode(order, statuses.of(order).name());
    }

    static JsonObject status(final Order order, final String name) {
        final JsonObject status = ack(order, 0);
        status.remove("transactTime");
        return Json.with(terms(status, order, name), "time", Json.time(order.enteredNs()),
            "updateTime", Json.time(order.changedNs()), "isWorking", order.isWorking());
    }

    private static JsonObject terms(final JsonObject to, final Order order, final String status) {
        final Symbol symbol = order.symbol();
        final OrderTerms terms = order.terms();
        if (terms.instructions().trailingDelta() > 0) {
            to.addProperty("trailingDelta", terms.instructions().trailingDelta());
        }
        addLabel(to, "strategyId", terms.attribute(OrderRequestParser.STRATEGY_ID));
        addLabel(to, "strategyType", terms.attribute(OrderRequestParser.STRATEGY_TYPE));
        addPeg(to, "pegPriceType", "peggedPrice", order);
        return Json.with(to, "price", number(symbol.price(), terms.price()),
            "origQty", symbol.quantity().of(terms.quantity()), "executedQty", symbol.quantity().of(order.executed()),
            "cummulativeQuoteQty", order.notional(), "status", status,
            "timeInForce", terms.timeInForce().name(), "origQuoteOrderQty", amount(order),
            "type", type(terms), "side", terms.side().name(), "stopPrice", number(symbol.price(), terms.stopPrice()),
            "icebergQty", number(symbol.quantity(), terms.displayQuantity()),
            "workingTime", order.isWorking() ? Json.time(order.enteredNs()) : -1,
            "selfTradePreventionMode", OrderRequestParser.prevention(terms.instructions().selfTradePrevention()));
    }

    /** A trader that bypasses the gateway can put any text into a memo. */
    private static void addLabel(final JsonObject to, final String name, final String value) {
        if (value != null && Params.WHOLE.matcher(value).matches()) {
            Json.with(to, name, Long.parseLong(value));
        }
    }

    private static void addPeg(final JsonObject to, final String kindName, final String priceName, final Order order) {
        final Instructions.Peg peg = order.terms().instructions().peg();
        if (peg != null && (peg.kind() == PegPrice.PRIMARY || peg.kind() == PegPrice.MARKET)) {
            Json.with(to, kindName, peg.kind() + "_PEG",
                priceName, number(order.symbol().price(), order.terms().price()));
        }
    }

    JsonObject list(final OrderLists.OrderList list) {
        return list(list, exchange.symbols().of(list.instrument()).pair());
    }

    static JsonObject list(final OrderLists.OrderList list, final String pair) {
        return Json.object("orderListId", list.id(), "contingencyType", list.isOco() ? "OCO" : "OTO",
            "listStatusType", list.isLive() ? "EXEC_STARTED" : "ALL_DONE",
            "listOrderStatus", list.isLive() ? "EXECUTING" : "ALL_DONE", "listClientOrderId", list.name(),
            "transactionTime", Json.time(list.timeNs()), "symbol", pair, "orders", Json.array(list.legs().stream()
                .map(leg -> Json.object("symbol", pair, "orderId", leg.id(), "clientOrderId", leg.name()))));
    }

    JsonObject listEvent(final OrderLists.OrderList list, final boolean isNew) {
        final String pair = exchange.symbols().of(list.instrument()).pair();
        return Json.object("e", "listStatus", "E", Json.time(list.timeNs()), "s", pair, "g", list.id(),
            "c", list.isOco() ? "OCO" : "OTO", "l", !list.isLive() ? "ALL_DONE" : isNew ? "EXEC_STARTED" : "UPDATED",
            "L", list.isLive() ? "EXECUTING" : "ALL_DONE", "r", "NONE", "C", list.name(), "T", Json.time(list.timeNs()),
            "O", Json.array(list.legs().stream().map(leg -> Json.object("s", pair, "i", leg.id(), "c", leg.name()))));
    }

    /** Adds what a session may see of a promotion that lost records. */
    static JsonObject loss(final JsonObject to, final LostRecords loss, final int session) {
        return Json.with(to, "generation", loss.generation(),
            "startTime", Json.time(loss.keptNs()), "endTime", Json.time(loss.timeNs()),
            "firstExecutionId", loss.firstVoidId(), "lastExecutionId", loss.lastVoidId(),
            "orders", Json.array(loss.ordersOf(session)
                .map(order -> Json.object(
                    "symbol", order.symbol().pair(), "orderId", order.id(), "clientOrderId", order.terms().name()))),
            "trades", Json.array(loss.tradesOf(session)
                .map(each -> Json.with(trade(each), "executionId", each.id()))));
    }

    static JsonObject fill(final Execution trade) {
        final Symbol symbol = trade.order().symbol();
        final Fill fill = trade.fill();
        return Json.object("price", symbol.price().of(fill.price()), "qty", symbol.quantity().of(fill.quantity()),
            "commission", fill.commission(symbol), "commissionAsset", fill.commissionAsset(symbol),
            "tradeId", fill.tradeId());
    }

    static JsonObject trade(final Execution trade) {
        final Order order = trade.order();
        final Fill fill = trade.fill();
        final JsonObject shape = fill(trade);
        return Json.with(shape, "id", shape.remove("tradeId"), "symbol", order.symbol().pair(), "orderId", order.id(),
            "orderListId", listId(order), "quoteQty", order.symbol().notional(fill.price(), fill.quantity()),
            "time", Json.time(order.changedNs()), "isBuyer", order.terms().side() == Side.BUY,
            "isMaker", fill.liquidity() == Liquidity.MAKER, "isBestMatch", true);
    }

    /** Returns the user stream's events for an execution. An order by amount may expire with its last fill. */
    List<JsonObject> reports(final Execution execution, final Decision decision) {
        final Order order = execution.order();
        final OrderStatus status = statuses.of(order);
        if (execution.kind() == Execution.Kind.TRADED && status == OrderStatus.EXPIRED) {
            return List.of(report(execution, OrderStatus.PARTIALLY_FILLED, decision.timeNs()),
                report(new Execution(execution.id(), Execution.Kind.ENDED, order, execution.before(), null, false),
                    status, decision.timeNs()));
        }
        final JsonObject report = report(execution, status, decision.timeNs());
        if (execution.kind() == Execution.Kind.ENDED && status == OrderStatus.CANCELED) {
            Json.with(report, "c", cancelName(order, decision.result()), "C", order.terms().name());
        }
        if (order.ended() != null) {
            report.addProperty("endReason", order.ended().name());
        }
        if (order.terms().instructions().trailingDelta() > 0) {
            report.addProperty("d", order.terms().instructions().trailingDelta());
        }
        addLabel(report, "j", order.terms().attribute(OrderRequestParser.STRATEGY_ID));
        addLabel(report, "J", order.terms().attribute(OrderRequestParser.STRATEGY_TYPE));
        addPeg(report, "gP", "gp", order);
        return List.of(report);
    }

    /** The client id of the request that cancelled an order; the order's own if the request had none. */
    private static String cancelName(final Order order, final CommandResult result) {
        final Memo pending = PendingCancel.completed(order);
        if (pending != null) {
            return Objects.requireNonNullElse(pending.get(Memo.CL_ORD_ID), order.terms().name());
        }
        final String name = result == null || result.session() != order.session() ? null : result.memo()
            .get(result.template() == CancelOrderDecoder.TEMPLATE_ID ? Memo.CL_ORD_ID : OrderRequestParser.CANCEL_NAME);
        return name == null ? order.terms().name() : name;
    }

    private static JsonObject report(final Execution execution, final OrderStatus status, final long timeNs) {
        final Order order = execution.order();
        final Symbol symbol = order.symbol();
        final OrderTerms terms = order.terms();
        final Fill fill = execution.fill() == null ? new Fill(0, -1, 0, 0, Liquidity.NULL_VAL, 0) : execution.fill();
        return Json.object("e", "executionReport", "E", Json.time(timeNs), "s", symbol.pair(), "c", terms.name(),
            "S", terms.side().name(), "o", type(terms), "f", terms.timeInForce().name(),
            "q", symbol.quantity().of(terms.quantity()), "p", number(symbol.price(), terms.price()),
            "P", number(symbol.price(), terms.stopPrice()), "F", number(symbol.quantity(), terms.displayQuantity()),
            "g", listId(order), "C", execution.kind() == Execution.Kind.AMENDED ? execution.before() : "",
            "x", kind(execution, status), "X", status.name(), "r", "NONE",
            "i", order.id(), "l", symbol.quantity().of(fill.quantity()), "z", symbol.quantity().of(order.executed()),
            "L", symbol.price().of(fill.price()), "n", fill.commission(symbol),
            "N", execution.fill() == null ? null : fill.commissionAsset(symbol),
            "T", Json.time(timeNs), "t", fill.tradeId(),
            "I", execution.id(), "w", order.isWorking() && order.isLive(), "m", fill.liquidity() == Liquidity.MAKER,
            "M", false, "O", Json.time(order.enteredNs()), "Z", order.notional(),
            "Y", symbol.notional(fill.price(), fill.quantity()), "Q", amount(order),
            "V", OrderRequestParser.prevention(terms.instructions().selfTradePrevention()));
    }

    private static String kind(final Execution execution, final OrderStatus status) {
        return switch (execution.kind()) {
            case ACCEPTED, TRIGGERED -> "NEW";
            case TRADED -> "TRADE";
            case AMENDED -> "REPLACED";
            case DECREMENTED -> "TRADE_PREVENTION";
            case ENDED -> status == OrderStatus.EXPIRED_IN_MATCH ? "TRADE_PREVENTION" : status.name();
            case BUSTED -> "TRADE_CANCEL";
            case CORRECTED -> "TRADE_CORRECT";
        };
    }

    private static BigDecimal amount(final Order order) {
        return number(order.symbol().quoteUnits(), order.terms().instructions().quoteAmount());
    }

    static String type(final OrderTerms terms) {
        final String trailing = terms.attribute(OrderRequestParser.TAKE_PROFIT) == null ? "STOP_LOSS" : "TAKE_PROFIT";
        return switch (terms.type()) {
            case MARKET -> "MARKET";
            case STOP -> "STOP_LOSS";
            case STOP_LIMIT -> "STOP_LOSS_LIMIT";
            case TRAILING_STOP -> trailing;
            case TRAILING_STOP_LIMIT -> trailing + "_LIMIT";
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
