package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.Command;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrderList;
import io.everbook.engine.TradingTerms;
import io.everbook.gateway.state.ClientIds;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.GatewayContext;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Handles the JSON requests that enter, amend and cancel orders. Each response is built from the command's record. It
 * is used only by the gateway's thread.
 */
final class TradingApi {
    private static final int BUSY_RETRIES_MAX = 1_000;
    /** Half of what one command cancels, because the commands in flight can add orders. */
    private static final int MANY_ORDERS = 5_000;

    private final RequestCorrelator correlator;
    private final ExchangeView exchange;
    private final OrderChecks checks;
    private final OrderLists lists;
    private final OrderJsonEncoder encoder;
    private final DisconnectWatch disconnects;

    TradingApi(
        final GatewayContext gateway, final OrderChecks checks, final OrderLists lists,
        final OrderJsonEncoder encoder, final DisconnectWatch disconnects) {
        correlator = gateway.correlator();
        exchange = gateway.exchange();
        this.checks = checks;
        this.lists = lists;
        this.encoder = encoder;
        this.disconnects = disconnects;
    }

    void place(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final Memo memo = new Memo();
        final String detail = detail(call);
        final OrderRequestParser form = new OrderRequestParser(call.params, symbol, memo);
        submit(call, form.order().instrument(symbol.id()), memo, submission -> checkNew(submission, form),
            decision -> placed(accepted(decision, ApiError.ORDER_REJECTED), detail));
    }

    /** Enters an order that the caller has parsed. The name is null if the client has chosen none. */
    void place(
        final ApiRequest call, final String chosen, final Function<UUID, Command<?>> order, final Runnable check,
        final Function<Order, JsonElement> result) {
        final String name = chosen == null ? OrderRequestParser.newName() : chosen;
        submit(call, order.apply(ClientIds.of(name)), new Memo().add(Memo.CL_ORD_ID, name), submission -> {
            checks.requireNew(submission, Stream.ofNullable(chosen).toList(), ApiError.ORDER_REJECTED);
            check.run();
        }, decision -> result.apply(entered(accepted(decision, ApiError.ORDER_REJECTED))));
    }

    void submitAlone(
        final ApiRequest call, final Command<?> command, final Runnable check, final Consumer<Decision> then) {
        Submission.send(correlator, call, command, new Memo(), submission -> {
            submission.awaitAll();
            check.run();
        }, then);
    }

    void submitOnce(
        final ApiRequest call, final ExtensionCommand command, final Runnable check, final Consumer<Decision> then) {
        final String id = call.params.name("clientTranId", () -> null);
        final long key = RecentNames.requestKey(id == null ? call.signed() : id);
        checks.prepare(call);
        Submission.send(correlator, call, command, new Memo().add(Memo.REQUEST_DIGEST, key), submission -> {
            submission.awaitAll();
            checks.requireNewRequest(submission, key, id == null ? "parameters and timestamp" : "clientTranId");
            check.run();
        }, then);
    }

    private void submit(
        final ApiRequest call, final Command<?> command, final Memo memo, final Consumer<Submission> check,
        final Function<Decision, JsonElement> result) {
        checks.prepare(call);
        disconnects.beforeOrder(call.session());
        Submission.send(correlator, call, command, memo, check, decision -> call.reply(result.apply(decision)));
    }

    private void checkNew(final Submission submission, final OrderRequestParser form) {
        checks.requireNew(submission, form.chosenNames(), ApiError.ORDER_REJECTED);
        form.requireNotActivated(exchange);
    }

    /** The engine looks an order up by one id alone, and cancels it whatever it has executed. */
    private void checkCancel(
        final Submission submission, final Target target, final Symbol symbol, final boolean needsFill) {
        if (target.hasBoth() || needsFill) {
            final Order order = checks.resolve(submission, target, Set.of(symbol.id()));
            if (needsFill && order != null && order.isLive() && order.executed() == 0) {
                submission.awaitAll();
                throw ApiError.CANCEL_REJECTED.of("Order was not canceled due to cancel restrictions.");
            }
        }
    }

    /** A gateway cannot enforce ONLY_NEW: the order may trade while the cancel is on its way. */
    private static boolean needsFill(final Params params) {
        final boolean isRestricted = params.has("cancelRestrictions");
        params.word("cancelRestrictions", "ONLY_PARTIALLY_FILLED");
        return isRestricted;
    }

    void test(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final OrderRequestParser form = new OrderRequestParser(call.params, symbol, new Memo());
        detail(call);
        form.order();
        final boolean wantsRates = call.params.flag("computeCommissionRates", false);
        call.params.requireAllRead();
        form.requireFilters(exchange.view().instrument(symbol.id()));
        call.reply(wantsRates ? TermsApi.ofOrder(exchange.view().tradingTerms(call.session(), symbol.id()))
            : new JsonObject());
    }

    private static String detail(final ApiRequest call) {
        return call.params.word("newOrderRespType", "FULL", "RESULT", "ACK");
    }

    private JsonObject placed(final Decision decision, final String detail) {
        final Order order = entered(decision);
        if ("ACK".equals(detail)) {
            return OrderJsonEncoder.ack(order, decision.timeNs());
        }
        final JsonObject result = encoder.result(order, decision.timeNs());
        if ("RESULT".equals(detail)) {
            return result;
        }
        final List<Execution> fills =
            own(decision, Execution.Kind.TRADED).filter(trade -> trade.order().id() == order.id()).toList();
        if (fills.stream().mapToLong(trade -> trade.fill().quantity()).sum() < order.executed()) {
            result.addProperty("fillsTruncated", true);
        }
        return Json.with(result, "fills", Json.array(fills.stream().map(OrderJsonEncoder::fill)));
    }

    void cancel(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final Target target = new Target(call.params, "orderId", "origClientOrderId");
        final String request = call.params.name("newClientOrderId", OrderRequestParser::newName);
        final boolean needsFill = needsFill(call.params);
        submit(call, target.cancel().instrument(symbol.id()), target.memo().add(Memo.CL_ORD_ID, request),
            submission -> checkCancel(submission, target, symbol, needsFill),
            decision -> encoder.cancelled(answering(accepted(decision, ApiError.CANCEL_REJECTED)).order(), request,
                decision.timeNs()));
    }

    /** The engine needs the instrument, so the gateway finds it if there is a choice. */
    void cancel(
        final ApiRequest call, final Set<Integer> instruments, final Target target,
        final Function<Order, JsonElement> result) {
        final CancelOrder cancel = target.cancel();
        submit(call, cancel, target.memo(), submission -> {
            final boolean isKnown = instruments.size() == 1;
            final Order order = isKnown && !target.hasBoth() ? null : checks.resolve(submission, target, instruments);
            if (order == null && !isKnown) {
                throw ApiException.rejected(ApiError.CANCEL_REJECTED, Reason.UNKNOWN_ORDER, null);
            }
            cancel.instrument(isKnown ? instruments.iterator().next() : order.symbol().id());
        }, decision -> result.apply(answering(accepted(decision, ApiError.CANCEL_REJECTED)).order()));
    }

    void cancelAll(final ApiRequest call) {
        cancelAll(call, call.params.symbol(exchange).id(), new JsonArray(), BUSY_RETRIES_MAX);
    }

    /** One command cancels at most 10,000 orders, so it is repeated until none remains open. */
    private void cancelAll(final ApiRequest call, final int instrument, final JsonArray cancelled, final int retries) {
        final MassCancel command = new MassCancel().instrument(instrument);
        Submission.send(correlator, call, command, new Memo(), this::keepTurnIfMany, decision -> {
            final Reason reason = decision.result().reason();
            if (reason == Reason.BUSY && call.isPartlyDone && retries > 0) {
                cancelAll(call, instrument, cancelled, retries - 1);
                return;
            }
            if (reason != Reason.NONE && call.isPartlyDone) {
                throw ApiError.IN_DOUBT.of("Stopped by " + reason + " after " + cancelled.size()
                    + " orders were cancelled. Send it again.");
            }
            own(accepted(decision, ApiError.CANCEL_REJECTED), Execution.Kind.ENDED)
                .filter(each -> each.order().symbol().id() == instrument)
                .forEach(each -> cancelled.add(encoder.cancelled(each.order(), each.before(), decision.timeNs())));
            if (decision.result().remaining() > 0) {
                // The request began within its recvWindow, which must not stop it half-way.
                call.validUntilNs = 0;
                call.isPartlyDone = true;
                cancelAll(call, instrument, cancelled, retries);
            } else {
                call.reply(cancelled);
            }
        });
    }

    private void keepTurnIfMany(final Submission submission) {
        if (exchange.orderCache(submission.session()).liveOrders().size() > MANY_ORDERS) {
            submission.keepTurn();
        }
    }

    void amend(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final Target target = new Target(call.params, "orderId", "origClientOrderId");
        final String name = call.params.name("newClientOrderId", () -> null);
        final long quantity = call.params.decimal("newQty", symbol.quantity());
        final AmendOrder amend = (target.id == 0 ? new AmendOrder().clientOrderId(ClientIds.of(target.name))
            : new AmendOrder().orderId(target.id)).quantity(quantity).instrument(symbol.id());
        submit(call, amend, target.memo().add(Memo.CL_ORD_ID, name), submission -> {
            final Order order = liveOrder(submission, target, symbol);
            ApiError.AMEND_REJECTED.unless(quantity <= order.terms().quantity(),
                "Order amend (quantity increase) is not supported.");
            ApiError.AMEND_REJECTED.unless(quantity < order.terms().quantity(),
                "The requested action would change no state; rejecting");
            amend.newClientOrderId(0, 0);
            if (name != null && !order.terms().hasName(name)) {
                checks.requireNew(submission, List.of(name), ApiError.AMEND_REJECTED);
                amend.newClientOrderId(ClientIds.of(name));
            }
        }, this::amended);
    }

    void amend(
        final ApiRequest call, final Symbol symbol, final Target target, final AmendOrder amend,
        final Consumer<Order> check, final Function<Order, JsonElement> result) {
        submit(call, amend.instrument(symbol.id()), target.memo(), submission -> {
            final Order order = liveOrder(submission, target, symbol);
            check.accept(order);
            amend.orderId(order.id());
        }, decision ->
            result.apply(latest(decision, answering(accepted(decision, ApiError.AMEND_REJECTED)).order().id())));
    }

    private Order liveOrder(final Submission submission, final Target target, final Symbol symbol) {
        final Order order = checks.resolve(submission, target, Set.of(symbol.id()));
        if (order == null || !order.isLive()) {
            throw ApiException.rejected(
                ApiError.AMEND_REJECTED, Reason.UNKNOWN_ORDER, order == null ? null : encoder.status(order));
        }
        return order;
    }

    private JsonObject amended(final Decision decision) {
        final Execution amended = answering(accepted(decision, ApiError.AMEND_REJECTED));
        final JsonObject order = encoder.result(amended.order(), decision.timeNs());
        final JsonObject result = Json.object("transactTime", Json.time(decision.timeNs()), "executionId", amended.id(),
            "amendedOrder", Json.with(order, "origClientOrderId", amended.before(), "qty", order.get("origQty"),
                "quoteOrderQty", order.get("origQuoteOrderQty"), "cumulativeQuoteQty", amended.order().notional()));
        final long listId = amended.order().terms().listId();
        final OrderLists.OrderList list = listId == 0 ? null : lists.find(amended.order().session(), listId);
        return list == null ? result : Json.with(result, "listStatus", encoder.list(list));
    }

    /** Unlike at Binance, the old order stays if the new one is rejected. */
    void replace(final ApiRequest call) {
        final Symbol symbol = call.params.symbol(exchange);
        final Target target = new Target(call.params, "cancelOrderId", "cancelOrigClientOrderId");
        final String request = call.params.name("cancelNewClientOrderId", OrderRequestParser::newName);
        final String mode = call.params.requiredWord("cancelReplaceMode", "STOP_ON_FAILURE", "ALLOW_FAILURE");
        final boolean needsFill = needsFill(call.params);
        call.params.word("orderRateLimitExceededMode", "DO_NOTHING");
        final String detail = detail(call);
        final Memo memo = target.memo().add(OrderRequestParser.CANCEL_NAME, request);
        final OrderRequestParser form = new OrderRequestParser(call.params, symbol, memo);
        final CancelReplace replace = (target.id == 0 ? new CancelReplace().origClientOrderId(ClientIds.of(target.name))
            : new CancelReplace().origOrderId(target.id)).mode(CancelReplaceMode.valueOf(mode))
            .with(form.special()).instrument(symbol.id());
        submit(call, replace, memo, submission -> {
            try {
                checkNew(submission, form);
                checkCancel(submission, target, symbol, needsFill);
            } catch (final ApiException ex) {
                throw replaceFailed(ex);
            }
        }, decision -> replaced(decision, request, detail));
    }

    private static ApiException replaceFailed(final ApiException cause) {
        final JsonObject parts = switch (cause.fault()) {
            case BUSY, UNAVAILABLE, TOO_MANY_ORDERS, OUTSIDE_WINDOW -> null;
            case CANCEL_REJECTED, WRONG_CLIENT_ID -> both("FAILURE", cause.json(), "NOT_ATTEMPTED", null);
            default -> both("NOT_ATTEMPTED", null, "FAILURE", cause.json());
        };
        return parts == null ? cause : new ApiException(ApiError.REPLACE_FAILED, "Order cancel-replace failed.", parts);
    }

    private JsonObject replaced(final Decision decision, final String request, final String detail) {
        final CommandResult outcome = decision.result();
        if (outcome.reason() != Reason.NONE) {
            final boolean isOfCancel = outcome.reason() == Reason.UNKNOWN_ORDER || outcome.reason() == Reason.NOT_OWNER;
            throw replaceFailed(rejection(outcome, isOfCancel ? ApiError.CANCEL_REJECTED : ApiError.ORDER_REJECTED));
        }
        if (outcome.cancelFailure() != Reason.NONE) {
            throw new ApiException(ApiError.REPLACE_PARTLY_FAILED, "Order cancel-replace partially failed.",
                both("FAILURE", ApiException.rejected(ApiError.CANCEL_REJECTED, outcome.cancelFailure(), null).json(),
                    "SUCCESS", placed(decision, detail)));
        }
        final Order old = own(decision, Execution.Kind.ENDED).map(Execution::order)
            .filter(order -> order.ended() == EndReason.REPLACED).findFirst().orElseThrow();
        return both(
            "SUCCESS", encoder.cancelled(old, request, decision.timeNs()), "SUCCESS", placed(decision, detail));
    }

    private static JsonObject both(
        final String cancelResult, final JsonObject cancel, final String orderResult, final JsonObject order) {
        return Json.object("cancelResult", cancelResult, "newOrderResult", orderResult, "cancelResponse", cancel,
            "newOrderResponse", order);
    }

    void list(final ApiRequest call, final OrderRequestParser.ListKind kind) {
        final Symbol symbol = call.params.symbol(exchange);
        final boolean isNamed = call.params.has("listClientOrderId");
        final String name = call.params.name("listClientOrderId", OrderRequestParser::newName);
        final Memo memo = new Memo().add(OrderRequestParser.LIST_NAME, name);
        final OrderRequestParser form = new OrderRequestParser(call.params, symbol, memo);
        detail(call);
        final TradingTerms terms = exchange.view().tradingTerms(call.session(), symbol.id());
        // The engine gives the orders of a list their session's mode.
        call.params.word("selfTradePreventionMode", OrderRequestParser.prevention(terms.selfTradePrevention()));
        final NewOrderList list =
            form.list(kind, bought -> terms.buyerPaysInBase() ? net(bought, symbol, terms) : bought);
        submit(call, list.instrument(symbol.id()), memo, submission -> {
            if (isNamed) {
                checks.requireNewList(submission, name);
            }
            checkNew(submission, form);
        }, decision -> {
            final List<Order> legs = own(accepted(decision, ApiError.ORDER_REJECTED), Execution.Kind.ACCEPTED)
                .map(leg -> latest(decision, leg.order().id())).toList();
            return listed(new OrderLists.OrderList(legs.get(0)), legs, leg -> encoder.result(leg, decision.timeNs()));
        });
    }

    /** Returns the quantity, in whole lots, that a buyer is sure to keep after a fee in the base asset. */
    private long net(final long bought, final Symbol symbol, final TradingTerms terms) {
        final long lotSize = exchange.view().instrument(symbol.id()).lotSize();
        final BigDecimal lot = symbol.quantity().of(lotSize);
        final BigDecimal share = BigDecimal.ONE.subtract(TermsApi.rate(Math.max(terms.makerRate(), terms.takerRate())));
        // The fees of maker fills and of taker fills are rounded up separately.
        final boolean isExact = lot.multiply(share).remainder(symbol.baseUnits().of(1)).signum() == 0;
        return symbol.quantity().of(bought).multiply(share).subtract(symbol.baseUnits().of(isExact ? 0 : 1))
            .divideToIntegralValue(lot).longValue() * lotSize;
    }

    private JsonObject listed(
        final OrderLists.OrderList before, final List<Order> legs, final Function<Order, JsonObject> report) {
        OrderLists.OrderList list = before;
        for (final Order leg : legs) {
            list = list.with(leg);
        }
        return Json.with(encoder.list(list), "orderReports", Json.array(legs.stream().map(report)));
    }

    void cancelList(final ApiRequest call) {
        new ListCancel(call).send();
    }

    /** Cancels a list's first live order, which ends the others. If that order fills first, the next is cancelled. */
    private final class ListCancel {
        private final ApiRequest call;
        private final Symbol symbol;
        private final Target target;
        private final String request;
        private OrderLists.OrderList list;
        private long legId;

        private ListCancel(final ApiRequest call) {
            this.call = call;
            symbol = call.params.symbol(exchange);
            target = new Target(call.params, "orderListId", "listClientOrderId");
            request = call.params.name("newClientOrderId", OrderRequestParser::newName);
        }

        private void send() {
            final CancelOrder cancel = new CancelOrder().instrument(symbol.id());
            Submission.send(correlator, call, cancel, new Memo().add(Memo.CL_ORD_ID, request),
                submission -> cancel.orderId(chooseLeg(submission)), this::onDecided);
        }

        private long chooseLeg(final Submission submission) {
            list = target.in(lists, call.session());
            if (list == null || !list.isLive() || list.instrument() != symbol.id()) {
                submission.awaitAll();
                throw ApiError.CANCEL_REJECTED.of("Unknown order list sent.");
            }
            submission.keepTurn();
            legId = list.legs().stream().filter(OrderLists.Leg::isLive)
                .min(Comparator.comparing(leg -> leg.id() != list.id())).orElseThrow().id();
            return legId;
        }

        private void onDecided(final Decision decision) {
            final OrderLists.OrderList now = Objects.requireNonNullElse(lists.find(call.session(), list.id()), list);
            if (decision.result().reason() == Reason.UNKNOWN_ORDER
                && now.legs().stream().noneMatch(leg -> leg.isLive() && leg.id() == legId)) {
                send();
                return;
            }
            final List<Order> legs = own(accepted(decision, ApiError.CANCEL_REJECTED), Execution.Kind.ENDED)
                .map(Execution::order).filter(order -> order.terms().listId() == list.id()).toList();
            call.reply(listed(now, legs, leg -> encoder.cancelled(leg, request, decision.timeNs())));
        }
    }

    private Decision accepted(final Decision decision, final ApiError otherwise) {
        if (decision.result().reason() != Reason.NONE) {
            throw rejection(decision.result(), otherwise);
        }
        return decision;
    }

    /** Includes the order that the request repeats or comes too late for, so that a retry needs no query. */
    private ApiException rejection(final CommandResult outcome, final ApiError otherwise) {
        final boolean concernsIt =
            outcome.reason() == Reason.DUPLICATE_CLIENT_ORDER_ID || outcome.reason() == Reason.UNKNOWN_ORDER;
        return ApiException.rejected(otherwise, outcome.reason(),
            concernsIt && outcome.order() != null ? encoder.status(outcome.order()) : null);
    }

    private static Stream<Execution> own(final Decision decision, final Execution.Kind kind) {
        return decision.executions().stream()
            .filter(each -> each.kind() == kind && each.order().session() == decision.result().session())
            .filter(each -> kind != Execution.Kind.ACCEPTED || each.isEntry());
    }

    private static Order entered(final Decision decision) {
        return latest(decision, own(decision, Execution.Kind.ACCEPTED).findFirst().orElseThrow().order().id());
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
}
