package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.gateway.door.Lobby;
import io.everbook.gateway.link.Asker;
import io.everbook.gateway.venue.Answer;
import io.everbook.gateway.venue.ClientIds;
import io.everbook.gateway.venue.Decision;
import io.everbook.gateway.venue.Execution;
import io.everbook.gateway.venue.Memo;
import io.everbook.gateway.venue.Order;
import io.everbook.gateway.venue.Symbol;
import io.everbook.gateway.venue.Venue;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The requests that enter, change and end orders. Each is one command, and is answered by its record.
 */
final class TradingApi {
    private final Lobby lobby;
    private final Venue venue;

    TradingApi(final Lobby lobby) {
        this.lobby = lobby;
        venue = lobby.venue();
    }

    void place(final Call call) {
        final Symbol symbol = call.params.symbol(venue);
        final Memo memo = new Memo();
        final String detail = detail(call);
        submit(lobby, call, new OrderForms(call.params, symbol, memo).order().instrument(symbol.id()), memo,
            decision -> placed(accepted(decision, Fault.ORDER_REJECTED), detail));
    }

    /** Holds it to its form alone: whether the engine takes it depends on the moment. */
    void test(final Call call) {
        detail(call);
        new OrderForms(call.params, call.params.symbol(venue), new Memo()).order();
        call.params.requireAllRead();
        call.reply(new JsonObject());
    }

    private static String detail(final Call call) {
        return call.params.word("newOrderRespType", "FULL", "RESULT", "ACK");
    }

    private JsonObject placed(final Decision decision, final String detail) {
        final long id = own(decision, Execution.Kind.ACCEPTED).findFirst().orElseThrow().order().id();
        final Order order = latest(decision, id);
        if ("ACK".equals(detail)) {
            return OrderShapes.ack(order, decision.timeNs());
        }
        final JsonObject result = OrderShapes.result(order, decision.timeNs());
        if ("RESULT".equals(detail)) {
            return result;
        }
        final List<Execution> fills =
            own(decision, Execution.Kind.TRADED).filter(trade -> trade.order().id() == id).toList();
        if (fills.stream().mapToLong(trade -> trade.fill().quantity()).sum() < order.executed()) {
            result.addProperty("fillsTruncated", true);
        }
        return Json.with(result, "fills", Json.array(fills.stream().map(OrderShapes::fill)));
    }

    void cancel(final Call call) {
        final Symbol symbol = call.params.symbol(venue);
        final Target target = new Target(call.params, "orderId", "origClientOrderId");
        final String request = call.params.name("newClientOrderId", OrderForms::newName);
        final CancelOrder cancel = target.id == 0 ? new CancelOrder().clientOrderId(ClientIds.of(target.name))
            : new CancelOrder().orderId(target.id);
        submit(lobby, call, cancel.instrument(symbol.id()), target.memo().add(Memo.CL_ORD_ID, request), decision ->
            OrderShapes.cancelled(answering(accepted(decision, Fault.CANCEL_REJECTED)).order(), request,
                decision.timeNs()));
    }

    void cancelAll(final Call call) {
        cancelAll(call, call.params.symbol(venue).id(), new JsonArray());
    }

    /** One command cancels at most 10,000 orders, so it is repeated until none remains. */
    private void cancelAll(final Call call, final int instrument, final JsonArray cancelled) {
        send(lobby, call, new MassCancel().instrument(instrument), new Memo(), decision -> {
            final Reason reason = decision.answer().reason();
            if (reason != Reason.NONE && !cancelled.isEmpty()) {
                throw Fault.IN_DOUBT.of("Stopped by " + reason + " after " + cancelled.size()
                    + " orders were cancelled. Send it again.");
            }
            own(accepted(decision, Fault.CANCEL_REJECTED), Execution.Kind.ENDED)
                .filter(each -> each.order().symbol().id() == instrument)
                .forEach(each -> cancelled.add(OrderShapes.cancelled(each.order(), each.before(), decision.timeNs())));
            if (decision.answer().remaining() > 0) {
                cancelAll(call, instrument, cancelled);
            } else {
                call.reply(cancelled);
            }
        });
    }

    void amend(final Call call) {
        final Symbol symbol = call.params.symbol(venue);
        final Target target = new Target(call.params, "orderId", "origClientOrderId");
        final String name = call.params.name("newClientOrderId", () -> null);
        final long quantity = call.params.decimal("newQty", symbol.quantity());
        final Order known = target.in(venue.seat(call.customer.session()));
        Fault.AMEND_REJECTED.unless(known == null || quantity < known.terms().quantity(),
            "Order amend (quantity increase) is not supported.");
        final AmendOrder amend = (target.id == 0 ? new AmendOrder().clientOrderId(ClientIds.of(target.name))
            : new AmendOrder().orderId(target.id)).quantity(quantity).instrument(symbol.id());
        if (name != null && (known == null || !name.equals(known.terms().name()))) {
            amend.newClientOrderId(ClientIds.of(name));
        }
        submit(lobby, call, amend, target.memo().add(Memo.CL_ORD_ID, name), decision -> {
            final Execution amended = answering(accepted(decision, Fault.AMEND_REJECTED));
            final JsonObject order = OrderShapes.result(amended.order(), decision.timeNs());
            return Json.object("transactTime", Json.ms(decision.timeNs()), "executionId", amended.id(), "amendedOrder",
                Json.with(order, "origClientOrderId", amended.before(), "qty", order.get("origQty")));
        });
    }

    /** Where the new order is rejected the old one stays, which is less than Binance does. */
    void replace(final Call call) {
        final Symbol symbol = call.params.symbol(venue);
        final Target target = new Target(call.params, "cancelOrderId", "cancelOrigClientOrderId");
        final String request = call.params.name("cancelNewClientOrderId", OrderForms::newName);
        final String mode = call.params.requiredWord("cancelReplaceMode", "STOP_ON_FAILURE", "ALLOW_FAILURE");
        final String detail = detail(call);
        final Memo memo = target.memo();
        final CancelReplace replace = (target.id == 0 ? new CancelReplace().origClientOrderId(ClientIds.of(target.name))
            : new CancelReplace().origOrderId(target.id)).mode(CancelReplaceMode.valueOf(mode))
            .with(new OrderForms(call.params, symbol, memo).special()).instrument(symbol.id());
        submit(lobby, call, replace, memo, decision -> replaced(decision, request, detail));
    }

    private JsonObject replaced(final Decision decision, final String request, final String detail) {
        final Answer answer = decision.answer();
        if (answer.reason() == Reason.BUSY) {
            throw rejection(answer, Fault.BUSY);
        }
        if (answer.reason() != Reason.NONE) {
            final boolean isOfCancel = answer.reason() == Reason.UNKNOWN_ORDER || answer.reason() == Reason.NOT_OWNER;
            final JsonObject error =
                rejection(answer, isOfCancel ? Fault.CANCEL_REJECTED : Fault.ORDER_REJECTED).json();
            throw new ApiException(Fault.REPLACE_FAILED, "Order cancel-replace failed.", isOfCancel
                ? both("FAILURE", error, "NOT_ATTEMPTED", null) : both("NOT_ATTEMPTED", null, "FAILURE", error));
        }
        if (answer.cancelFailure() != Reason.NONE) {
            throw new ApiException(Fault.REPLACE_PARTLY_FAILED, "Order cancel-replace partially failed.",
                both("FAILURE", ApiException.rejected(Fault.CANCEL_REJECTED, answer.cancelFailure(), null).json(),
                    "SUCCESS", placed(decision, detail)));
        }
        final Order old = own(decision, Execution.Kind.ENDED).map(Execution::order)
            .filter(order -> order.ended() == EndReason.REPLACED).findFirst().orElseThrow();
        return both(
            "SUCCESS", OrderShapes.cancelled(old, request, decision.timeNs()), "SUCCESS", placed(decision, detail));
    }

    private static JsonObject both(
        final String cancelResult, final JsonObject cancel, final String orderResult, final JsonObject order) {
        return Json.object("cancelResult", cancelResult, "newOrderResult", orderResult, "cancelResponse", cancel,
            "newOrderResponse", order);
    }

    void list(final Call call, final Contingency kind) {
        final Symbol symbol = call.params.symbol(venue);
        final String name = call.params.name("listClientOrderId", OrderForms::newName);
        final Memo memo = new Memo();
        detail(call);
        submit(lobby, call, new OrderForms(call.params, symbol, memo).list(kind).instrument(symbol.id()), memo,
            decision -> {
                final List<Order> legs = own(accepted(decision, Fault.ORDER_REJECTED), Execution.Kind.ACCEPTED)
                    .map(leg -> latest(decision, leg.order().id())).toList();
                final boolean isLive = legs.stream().anyMatch(Order::isLive);
                return Json.object("orderListId", legs.get(0).id(),
                    "contingencyType", kind == Contingency.OCO ? "OCO" : "OTO",
                    "listStatusType", isLive ? "EXEC_STARTED" : "ALL_DONE",
                    "listOrderStatus", isLive ? "EXECUTING" : "ALL_DONE", "listClientOrderId", name,
                    "transactionTime", Json.ms(decision.timeNs()), "symbol", symbol.pair(),
                    "orders", Json.array(legs.stream().map(leg -> Json.object(
                        "symbol", symbol.pair(), "orderId", leg.id(), "clientOrderId", leg.terms().name()))),
                    "orderReports", Json.array(legs.stream().map(leg -> OrderShapes.result(leg, decision.timeNs()))));
            });
    }

    private static Decision accepted(final Decision decision, final Fault otherwise) {
        if (decision.answer().reason() != Reason.NONE) {
            throw rejection(decision.answer(), otherwise);
        }
        return decision;
    }

    /** With the order that it repeats or comes too late for, so that a retry needs no second question. */
    private static ApiException rejection(final Answer answer, final Fault otherwise) {
        final boolean concernsIt =
            answer.reason() == Reason.DUPLICATE_CLIENT_ORDER_ID || answer.reason() == Reason.UNKNOWN_ORDER;
        return ApiException.rejected(otherwise, answer.reason(),
            concernsIt && answer.order() != null ? OrderShapes.status(answer.order()) : null);
    }

    private static Stream<Execution> own(final Decision decision, final Execution.Kind kind) {
        return decision.executions().stream()
            .filter(each -> each.kind() == kind && each.order().session() == decision.answer().session());
    }

    private static Execution answering(final Decision decision) {
        return decision.executions().stream().filter(Execution::isAnswer).findFirst().orElseThrow();
    }

    private static Order latest(final Decision decision, final long id) {
        Order latest = null;
        for (final Execution each : decision.executions()) {
            latest = each.order().id() == id ? each.order() : latest;
        }
        return latest;
    }

    static void submit(
        final Lobby lobby, final Call call, final Command<?> command, final Memo memo,
        final Function<Decision, JsonElement> result) {
        send(lobby, call, command, memo, decision -> call.reply(result.apply(decision)));
    }

    private static void send(
        final Lobby lobby, final Call call, final Command<?> command, final Memo memo, final Consumer<Decision> then) {
        call.params.requireAllRead();
        lobby.desk().submit(call.customer.session(), command.validUntilNs(call.validUntilNs), memo, () -> true,
            new Asker() {
                @Override
                public void onDecided(final Decision decision) {
                    call.attempt(() -> then.accept(decision));
                }

                @Override
                public boolean awaitsMatching() {
                    return true;
                }

                @Override
                public void onFailed(final String reason, final boolean isInDoubt) {
                    final ApiException error = isInDoubt
                        ? Fault.IN_DOUBT.of("Execution status unknown: " + reason + ". Send it again with the same"
                            + " client order id, to any gateway: it is carried out once.")
                        : Fault.UNAVAILABLE.of("Not taken: " + reason + ".");
                    call.answer(error.status(), error.json());
                }
            });
    }
}
