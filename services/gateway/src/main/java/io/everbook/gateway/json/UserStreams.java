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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The user data streams. A subscription receives the orders of its session and the balances of that session's account,
 * whichever session or operator has changed them. This class encodes the spot events, and passes records on to the
 * publisher of the futures events.
 */
final class UserStreams {
    private static final int SUBSCRIPTIONS_MAX = 1_000;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventCursor events = new EventCursor();
    private final ExchangeView exchange;
    private final OrderJsonEncoder encoder;
    private final UserSubscribers spot;
    private final UserSubscribers futures;
    private UserPublisher futuresPublisher;
    private long lossReportSequence;

    /** One session's stream on one connection, authorised by the connection's logon or by a signature. */
    record Subscription(WebSocketConnection socket, long id, ApiRequest.Customer customer, boolean isByLogon)
        implements UserSubscribers.Recipient {
        @Override
        public void send(final JsonObject event) {
            socket.send(Json.text(Json.object("subscriptionId", id, "event", event), socket.usesMicros()));
        }
    }

    UserStreams(final ExchangeView exchange, final OrderJsonEncoder encoder, final KeyWatch keys) {
        this.exchange = exchange;
        this.encoder = encoder;
        spot = new UserSubscribers(exchange, keys);
        futures = new UserSubscribers(exchange, keys);
    }

    void publishFutures(final Function<UserSubscribers, UserPublisher> publisher) {
        futuresPublisher = publisher.apply(futures);
    }

    UserSubscribers subscribers(final boolean isFutures) {
        return isFutures ? futures : spot;
    }

    static void requireRoom(final int subscriptions) {
        ApiError.TOO_MANY_SUBSCRIPTIONS.unless(subscriptions <= SUBSCRIPTIONS_MAX,
            "Too many subscriptions. A connection may have up to " + SUBSCRIPTIONS_MAX + " at a time.");
    }

    void subscribe(final ApiRequest call, final ApiRequest.Customer customer, final boolean isByLogon) {
        final WebSocketConnection socket = call.socket();
        ApiError.SUBSCRIPTION_ACTIVE.unless(
            socket.subscriptions().values().stream().noneMatch(each -> each.customer().session() == customer.session()),
            "User Data Stream subscription already active.");
        requireRoom(socket.subscriptions().size() + 1);
        if (!socket.channel.isOpen()) {
            return;
        }
        final Subscription subscription = new Subscription(socket, socket.nextSubscriptionId(), customer, isByLogon);
        socket.subscriptions().put(subscription.id(), subscription);
        spot.add(subscription, socket::onAccessEnded);
        call.reply(Json.object("subscriptionId", subscription.id()));
        exchange.losses().forEach(subscription::send);
    }

    void unsubscribe(final ApiRequest call) {
        final long id = call.params.whole("subscriptionId", -1);
        Signatures.requireNoOtherParameters(call);
        ApiError.SUBSCRIPTION_INACTIVE.unless(id < 0 || call.socket().subscriptions().containsKey(id),
            "User Data Stream subscription not active.");
        call.reply(new JsonObject());
        end(call.socket(), each -> id < 0 || each.id() == id);
    }

    void end(final WebSocketConnection socket, final Predicate<Subscription> selected) {
        for (final Subscription each : socket.subscriptions().values().stream().filter(selected).toList()) {
            socket.subscriptions().remove(each.id());
            spot.remove(each);
            each.send(Json.object("e", "eventStreamTerminated", "E", Json.now()));
        }
    }

    void tick(final long nowNs) {
        if (!futures.isEmpty()) {
            futuresPublisher.tick(nowNs);
        }
    }

    void onDecision(final Decision decision, final Collection<OrderLists.OrderList> changedLists) {
        if (decision.sequence() == lossReportSequence) {
            final LostRecords loss = exchange.losses().get(exchange.losses().size() - 1);
            spot.sendToAll(loss);
            futures.sendToAll(loss);
        }
        for (final Decision.Trip trip : decision.trips()) {
            (exchange.isPerpetual(trip.symbol().id()) ? futures : spot)
                .sendToSession(trip.session(), ProtectionApi.triggered(exchange, trip, decision.timeNs()));
        }
        if (!futures.isEmpty()) {
            futuresPublisher.onDecision(decision);
        }
        if (spot.isEmpty()) {
            return;
        }
        final Map<Integer, Set<Symbol>> touched = new HashMap<>();
        for (final Execution execution : decision.executions()) {
            final Order order = execution.order();
            report(execution, decision);
            final int account = spot.accountOf(order);
            if (spot.hasAccount(account)) {
                touched.computeIfAbsent(account, id -> new HashSet<>())
                    .addAll(order.symbol().isNamed() ? List.of(order.symbol()) : exchange.symbols().all());
            }
        }
        // An extension's postings, such as funding, change balances without an execution.
        decision.events().stream().filter(report -> spot.hasAccount(report.account())).forEach(report -> {
            final Symbol symbol = report.event() == null ? null : exchange.symbols().of(report.event().instrument());
            touched.computeIfAbsent(report.account(), id -> new HashSet<>())
                .addAll(symbol != null && symbol.isNamed() ? List.of(symbol) : exchange.symbols().all());
        });
        for (final Execution copy : decision.copies()) {
            report(copy, decision);
        }
        for (final OrderLists.OrderList list : changedLists) {
            if (spot.hasSession(list.session())
                && MarketParams.isSpot(exchange, exchange.symbols().of(list.instrument()))) {
                spot.sendToSession(list.session(), encoder.listEvent(list,
                    decision.result() != null && decision.result().template() == NewOrderListDecoder.TEMPLATE_ID));
            }
        }
        touched.forEach((account, symbols) ->
            sendPosition(account, AccountApi.balances(exchange, account, symbols), decision.timeNs()));
    }

    private void report(final Execution execution, final Decision decision) {
        final Order order = execution.order();
        if (spot.hasSession(order.session()) && MarketParams.isSpot(exchange, order.symbol())) {
            encoder.reports(execution, decision).forEach(report -> spot.sendToSession(order.session(), report));
        }
    }

    /** Follows changes of a balance outside trading, and changes of a session's account. */
    void onRecord(final JournalRecord record) {
        for (events.wrap(record); !(spot.isEmpty() && futures.isEmpty()) && events.next();) {
            if (events.templateId() == BalanceChangedDecoder.TEMPLATE_ID) {
                onChanged(new BalanceChangedDecoder().wrapAndApplyHeader(events.buffer(), events.offset(), header));
            } else if (events.templateId() == BalanceAdjustedDecoder.TEMPLATE_ID && events.header().flags().terminal()
                && !Feature.BALANCE_EVENTS.isIn(exchange.engine().logicVersion())) {
                final AdjustBalanceDecoder command =
                    new AdjustBalanceDecoder().wrapAndApplyHeader(record.buffer(), record.commandOffset(), header);
                onBalance(
                    command.account(), command.asset(), BalanceChange.CORRECTION, command.amount(), record.timeNs());
            } else if (events.templateId() == SessionChangedDecoder.TEMPLATE_ID) {
                final int session = new SessionChangedDecoder()
                    .wrapAndApplyHeader(events.buffer(), events.offset(), header).targetSession();
                spot.onSessionChanged(session);
                futures.onSessionChanged(session);
            }
        }
    }

    private void onChanged(final BalanceChangedDecoder event) {
        if (event.duplicate() == 0) {
            onBalance(event.account(), event.asset(), event.change(), event.amount(), event.header().timeNs());
        }
    }

    private void onBalance(
        final int account, final int asset, final BalanceChange change, final long amount, final long timeNs) {
        final boolean keepsTotal = change == BalanceChange.HOLD || change == BalanceChange.RETURN;
        sendChange(account, asset, keepsTotal ? 0 : amount, timeNs);
        if (futures.hasAccount(account)) {
            futuresPublisher.onBalance(account, asset, change, amount, timeNs);
        }
    }

    /** The position is that after the whole record. */
    private void sendChange(final int account, final int asset, final long delta, final long timeNs) {
        if (!spot.hasAccount(account)) {
            return;
        }
        for (final AccountApi.Balance balance : AccountApi.balances(exchange, account, exchange.symbols().all())) {
            if (balance.id() == asset) {
                if (delta != 0) {
                    spot.sendToAccount(account, Json.object("e", "balanceUpdate", "E", Json.time(timeNs),
                        "a", balance.asset(), "d", balance.units().of(delta), "T", Json.time(timeNs)));
                }
                sendPosition(account, List.of(balance), timeNs);
            }
        }
    }

    private void sendPosition(final int account, final Collection<AccountApi.Balance> balances, final long timeNs) {
        if (!balances.isEmpty()) {
            spot.sendToAccount(account, Json.object("e", "outboundAccountPosition", "E", Json.time(timeNs),
                "u", Json.time(timeNs), "B", Json.array(balances.stream()
                    .map(each -> Json.object("a", each.asset(), "f", each.free(), "l", each.locked())))));
        }
    }

    /** The loss is reported with the next record, which gives the time of the promotion. */
    void onLoss() {
        lossReportSequence = exchange.sequence() + 1;
    }
}
