package io.everbook.gateway.random;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.TradeBustedDecoder;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What really happened: the journal, replayed in an engine of the test's own. It uses no class of the gateway and reads
 * no memo.
 */
final class Oracle implements EventListener {
    private final MatchingEngine engine = MatchingEngine.forLog(SandboxMarket.engine());
    private final EventBuffer replayed = new EventBuffer();
    private final Map<Long, OrderState> orders = new HashMap<>();
    private final Map<Integer, Deque<Fact>> unreported = new HashMap<>();
    private final Map<Integer, Deque<Moment>> unconfirmed = new HashMap<>();
    private final NavigableMap<Long, Moment> moments = new TreeMap<>();
    private final List<Fact> trades = new ArrayList<>();
    private List<Fact> facts;
    private int template;

    enum Kind { ACCEPTED, TRADED, AMENDED, TRIGGERED, DECREMENTED, ENDED, BUSTED, CORRECTED }

    record Trade(long id, long price, long quantity) {
    }

    /** An event that the order's owner must receive, with the order before and after it. */
    record Fact(long id, long sequence, Kind kind, boolean isAnswer, OrderState before, OrderState order, Trade trade) {
    }

    /** A live order, read from the engine's state. */
    record Live(VenueView.LiveOrder order, VenueView.OrderDetails details) {
    }

    record Balance(long free, long locked) {
    }

    /** The state after one record. Balances are listed by account, and there by asset. */
    record Moment(long sequence, List<Fact> facts, Map<Long, OrderState> orders, Map<Long, Live> live,
        Map<Integer, List<Balance>> balances) {
    }

    /** Replays the new records and returns the last sequence. */
    long catchUp(final JournalReader journal) {
        for (JournalRecord record = journal.next(); record != null; record = journal.next()) {
            if (record.sequence() > engine.sequence()) {
                apply(record);
            }
        }
        return engine.sequence();
    }

    private void apply(final JournalRecord record) {
        engine.apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(), record.commandOffset(),
            record.commandLength(), replayed);
        facts = new ArrayList<>();
        template = new MessageHeaderDecoder().wrap(record.buffer(), record.commandOffset()).templateId();
        int commandSession = 0;
        final EventDispatcher dispatcher = new EventDispatcher();
        final EventCursor events = new EventCursor();
        for (events.wrap(record); events.next();) {
            dispatcher.dispatch(events.buffer(), events.offset(), this);
            commandSession = events.header().flags().terminal() ? events.header().session() : commandSession;
        }
        final Map<Long, OrderState> copy =
            facts.isEmpty() && !moments.isEmpty() ? moments.lastEntry().getValue().orders() : new HashMap<>(orders);
        final Moment moment = new Moment(record.sequence(), facts, copy, liveOrders(), balances());
        moments.put(record.sequence(), moment);
        if (!facts.isEmpty()) {
            unconfirmed(commandSession).add(moment);
        }
    }

    private Map<Long, Live> liveOrders() {
        final Map<Long, Live> live = new HashMap<>();
        engine.venue().forEachOrder(order -> {
            final OrderState known = orders.get(order.orderId());
            if (known.leaves != order.leaves() || known.quantity != order.quantity()) {
                throw new AssertionError("the events give " + known + ", but the engine has " + order);
            }
            live.put(order.orderId(), new Live(order, engine.venue().details(order.orderId())));
        });
        assertThat(orders.values().stream().filter(OrderState::isLive).count()).isEqualTo(live.size());
        return live;
    }

    private Map<Integer, List<Balance>> balances() {
        return CaseRunner.JSON_SESSIONS.stream().collect(Collectors.toMap(id -> id, id -> Stream.of(1, 2, 3).map(
            asset -> new Balance(engine.balance(id, asset) - engine.reserved(id, asset), engine.reserved(id, asset)))
            .toList()));
    }

    /** The session's events for which no report has been seen yet. */
    Deque<Fact> unreported(final int session) {
        return unreported.computeIfAbsent(session, id -> new ArrayDeque<>());
    }

    /** The session's commands that changed an order, and for which no confirmation has been seen yet. */
    Deque<Moment> unconfirmed(final int session) {
        return unconfirmed.computeIfAbsent(session, id -> new ArrayDeque<>());
    }

    Moment at(final long sequence) {
        return moments.get(sequence);
    }

    Collection<Moment> since(final long sequence) {
        return moments.tailMap(sequence).values();
    }

    List<Fact> trades() {
        return trades;
    }

    /** Records a fact and returns its copy of the order, for the caller to update. */
    private OrderState add(final EventHeaderDecoder header, final Kind kind, final long orderId, final Trade trade) {
        final OrderState order = orders.get(orderId).copy();
        final Fact fact = new Fact(header.executionId(), header.sequence(), kind, header.flags().terminal(),
            orders.put(orderId, order), order, trade);
        facts.add(fact);
        unreported(order.entry.session()).add(fact);
        if (kind == Kind.TRADED) {
            trades.add(fact);
        }
        return order;
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        orders.put(event.orderId(), new OrderState(new OrderState.Entry(event.orderId(), event.header().session(),
            event.instrument(), event.side(), event.orderType(), template == MassQuoteDecoder.TEMPLATE_ID)));
        final OrderState order = add(event.header(), Kind.ACCEPTED, event.orderId(), null);
        order.clientId = ClientOrderId.uuid(event.clientOrderId());
        order.price = event.price();
        order.quantity = event.quantity();
        order.leaves = event.quantity();
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final OrderState order = add(
            event.header(), Kind.TRADED, event.orderId(), new Trade(event.tradeId(), event.price(), event.quantity()));
        order.leaves = event.leavesQuantity();
        order.executed += event.quantity();
        order.notional += event.price() * event.quantity();
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        final OrderState order = add(event.header(), Kind.AMENDED, event.orderId(), null);
        order.clientId = ClientOrderId.uuid(event.clientOrderId());
        order.price = event.price();
        order.quantity = event.quantity();
        order.leaves = event.leavesQuantity();
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event) {
        add(event.header(), Kind.TRIGGERED, event.orderId(), null);
    }

    @Override
    public void onMatchPrevented(final MatchPreventedDecoder event) {
        if (event.quantity() > 0) {
            final OrderState order = add(event.header(), Kind.DECREMENTED, event.orderId(), null);
            order.leaves = event.leavesQuantity();
            order.quantity -= order.isLive() ? event.quantity() : 0;
            order.end = order.isLive() ? null : EndReason.SELF_TRADE;
        }
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        end(event.header(), event.orderId(), event.reason());
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        end(event.header(), event.orderId(), event.reason());
    }

    private void end(final EventHeaderDecoder header, final long orderId, final EndReason reason) {
        final OrderState order = add(header, Kind.ENDED, orderId, null);
        order.leaves = 0;
        order.end = reason;
    }

    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        if (event.orderId() == 0) {
            return;
        }
        final boolean isBust = event.correctedPrice() == VenueView.NO_PRICE;
        final OrderState order = add(event.header(), isBust ? Kind.BUSTED : Kind.CORRECTED, event.orderId(),
            new Trade(event.tradeId(), isBust ? event.price() : event.correctedPrice(), event.quantity()));
        if (isBust) {
            order.busted += event.quantity();
            order.bustedWhileLive += order.isLive() ? event.quantity() : 0;
            order.bustedNotional += event.price() * event.quantity();
        } else {
            order.notional += (event.correctedPrice() - event.price()) * event.quantity();
        }
    }
}
