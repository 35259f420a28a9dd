package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.api.EventCursor;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Feature;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.transport.KeyWatch;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.BalanceAdjustedDecoder;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.SessionChangedDecoder;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The user data streams. A subscription receives the orders of its session and the balances of that session's account,
 * whichever session or operator has changed them.
 */
final class UserStreams {
    private static final int SUBSCRIPTIONS_MAX = 1_000;

    private final Map<Integer, Set<Subscription>> bySession = new HashMap<>();
    private final Map<Integer, Set<Subscription>> byAccount = new HashMap<>();
    private final Map<Subscription, Integer> accounts = new HashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventCursor events = new EventCursor();
    private final ExchangeView exchange;
    private final OrderJsonEncoder encoder;
    private final KeyWatch keys;
    private long lossReportSequence;

    /** One session's stream on one connection, authorised by the connection's logon or by a signature. */
    record Subscription(WebSocketConnection socket, long id, ApiRequest.Customer customer, boolean isByLogon) {
        void send(final JsonObject event) {
            socket.send(Json.text(Json.object("subscriptionId", id, "event", event), socket.usesMicros()));
        }
    }

    UserStreams(final ExchangeView exchange, final OrderJsonEncoder encoder, final KeyWatch keys) {
        this.exchange = exchange;
        this.encoder = encoder;
        this.keys = keys;
    }

    void subscribe(final ApiRequest call, final ApiRequest.Customer customer, final boolean isByLogon) {
        final WebSocketConnection socket = call.socket();
        ApiError.SUBSCRIPTION_ACTIVE.unless(
            socket.subscriptions().values().stream().noneMatch(each -> each.customer().session() == customer.session()),
            "User Data Stream subscription already active.");
        ApiError.TOO_MANY_SUBSCRIPTIONS.unless(socket.subscriptions().size() < SUBSCRIPTIONS_MAX,
            "Too many subscriptions. A connection may have up to " + SUBSCRIPTIONS_MAX + " at a time.");
        if (!socket.channel.isOpen()) {
            return;
        }
        final Subscription subscription = new Subscription(socket, socket.nextSubscriptionId(), customer, isByLogon);
        socket.subscriptions().put(subscription.id(), subscription);
        index(subscription);
        keys.put(subscription, customer.key(), socket::onAccessEnded);
        call.reply(Json.object("subscriptionId", subscription.id()));
        exchange.losses().forEach(loss -> sendLoss(subscription, loss));
    }

    void unsubscribe(final ApiRequest call) {
        final long id = call.params.whole("subscriptionId", -1);
        ApiError.SUBSCRIPTION_INACTIVE.unless(id < 0 || call.socket().subscriptions().containsKey(id),
            "User Data Stream subscription not active.");
        call.reply(new JsonObject());
        end(call.socket(), each -> id < 0 || each.id() == id);
    }

    void end(final WebSocketConnection socket, final Predicate<Subscription> selected) {
        for (final Subscription each : socket.subscriptions().values().stream().filter(selected).toList()) {
            socket.subscriptions().remove(each.id());
            unindex(each);
            keys.remove(each);
            each.send(Json.object("e", "eventStreamTerminated", "E", Json.now()));
        }
    }

    private void index(final Subscription subscription) {
        final int session = subscription.customer().session();
        final int account = exchange.view().session(session).account();
        accounts.put(subscription, account);
        bySession.computeIfAbsent(session, id -> new LinkedHashSet<>()).add(subscription);
        byAccount.computeIfAbsent(account, id -> new LinkedHashSet<>()).add(subscription);
    }

    private void unindex(final Subscription subscription) {
        final BiFunction<Integer, Set<Subscription>, Set<Subscription>> without =
            (id, all) -> all.remove(subscription) && all.isEmpty() ? null : all;
        bySession.computeIfPresent(subscription.customer().session(), without);
        byAccount.computeIfPresent(accounts.remove(subscription), without);
    }

    void onDecision(final Decision decision, final Collection<OrderLists.OrderList> changedLists) {
        if (decision.sequence() == lossReportSequence) {
            final LostRecords loss = exchange.losses().get(exchange.losses().size() - 1);
            accounts.keySet().forEach(subscription -> sendLoss(subscription, loss));
        }
        if (bySession.isEmpty()) {
            return;
        }
        final Map<Integer, Set<Symbol>> touched = new HashMap<>();
        for (final Execution execution : decision.executions()) {
            final Order order = execution.order();
            report(execution, decision);
            final int own = order.terms().instructions().account();
            final int account = own > 0 ? own : exchange.view().session(order.session()).account();
            if (byAccount.containsKey(account)) {
                touched.computeIfAbsent(account, id -> new HashSet<>())
                    .addAll(order.symbol().isNamed() ? List.of(order.symbol()) : exchange.symbols().all());
            }
        }
        // An extension's postings, such as funding, change balances without an execution.
        decision.events().stream().filter(report -> byAccount.containsKey(report.account())).forEach(report -> {
            final Symbol symbol = report.event() == null ? null : exchange.symbols().of(report.event().instrument());
            touched.computeIfAbsent(report.account(), id -> new HashSet<>())
                .addAll(symbol != null && symbol.isNamed() ? List.of(symbol) : exchange.symbols().all());
        });
        for (final Execution copy : decision.copies()) {
            report(copy, decision);
        }
        for (final OrderLists.OrderList list : changedLists) {
            if (bySession.containsKey(list.session())
                && MarketParams.isSpot(exchange, exchange.symbols().of(list.instrument()))) {
                send(bySession, list.session(), encoder.listEvent(list,
                    decision.result() != null && decision.result().template() == NewOrderListDecoder.TEMPLATE_ID));
            }
        }
        touched.forEach((account, symbols) ->
            sendPosition(account, AccountApi.balances(exchange, account, symbols), decision.timeNs()));
    }

    private void report(final Execution execution, final Decision decision) {
        final Order order = execution.order();
        if (bySession.containsKey(order.session()) && MarketParams.isSpot(exchange, order.symbol())) {
            encoder.reports(execution, decision).forEach(report -> send(bySession, order.session(), report));
        }
    }

    /** Follows changes of a balance outside trading, and changes of a session's account. */
    void onRecord(final JournalRecord record) {
        for (events.wrap(record); !bySession.isEmpty() && events.next();) {
            if (events.templateId() == BalanceChangedDecoder.TEMPLATE_ID) {
                onChanged(new BalanceChangedDecoder().wrapAndApplyHeader(events.buffer(), events.offset(), header));
            } else if (events.templateId() == BalanceAdjustedDecoder.TEMPLATE_ID && events.header().flags().terminal()
                && !Feature.BALANCE_EVENTS.isIn(exchange.engine().logicVersion())) {
                final AdjustBalanceDecoder command =
                    new AdjustBalanceDecoder().wrapAndApplyHeader(record.buffer(), record.commandOffset(), header);
                sendChange(command.account(), command.asset(), command.amount(), record.timeNs());
            } else if (events.templateId() == SessionChangedDecoder.TEMPLATE_ID) {
                final int session = new SessionChangedDecoder()
                    .wrapAndApplyHeader(events.buffer(), events.offset(), header).targetSession();
                for (final Subscription each : List.copyOf(bySession.getOrDefault(session, Set.of()))) {
                    unindex(each);
                    index(each);
                }
            }
        }
    }

    private void onChanged(final BalanceChangedDecoder event) {
        if (event.duplicate() == 0) {
            final boolean keepsTotal = event.change() == BalanceChange.HOLD || event.change() == BalanceChange.RETURN;
            sendChange(event.account(), event.asset(), keepsTotal ? 0 : event.amount(), event.header().timeNs());
        }
    }

    /** The position is that after the whole record. */
    private void sendChange(final int account, final int asset, final long delta, final long timeNs) {
        if (!byAccount.containsKey(account)) {
            return;
        }
        for (final AccountApi.Balance balance : AccountApi.balances(exchange, account, exchange.symbols().all())) {
            if (balance.id() == asset) {
                if (delta != 0) {
                    send(byAccount, account, Json.object("e", "balanceUpdate", "E", Json.time(timeNs),
                        "a", balance.asset(), "d", balance.units().of(delta), "T", Json.time(timeNs)));
                }
                sendPosition(account, List.of(balance), timeNs);
            }
        }
    }

    private void sendPosition(final int account, final Collection<AccountApi.Balance> balances, final long timeNs) {
        if (!balances.isEmpty()) {
            send(byAccount, account, Json.object("e", "outboundAccountPosition", "E", Json.time(timeNs),
                "u", Json.time(timeNs), "B", Json.array(balances.stream()
                    .map(each -> Json.object("a", each.asset(), "f", each.free(), "l", each.locked())))));
        }
    }

    /** The loss is reported with the next record, which gives the time of the promotion. */
    void onLoss() {
        lossReportSequence = exchange.sequence() + 1;
    }

    private static void sendLoss(final Subscription subscription, final LostRecords loss) {
        subscription.send(OrderJsonEncoder.loss(
            Json.object("e", "reportsVoided", "E", Json.time(loss.timeNs())), loss, subscription.customer().session()));
    }

    private static void send(final Map<Integer, Set<Subscription>> index, final int key, final JsonObject event) {
        index.get(key).forEach(subscription -> subscription.send(event));
    }
}
