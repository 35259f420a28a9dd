package io.everbook.gateway.json;

import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.protocol.Contingency;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Each session's live order lists and its last closed ones. The engine knows neither a list's name nor its closed legs.
 */
final class OrderLists {
    private final Map<Integer, SessionLists> sessions = new TreeMap<>();
    private final ExchangeView exchange;
    private boolean isCaughtUp;

    /** An order of a list. */
    record Leg(long id, String name, boolean isLive) {
        Leg(final Order order) {
            this(order.id(), order.terms().name(), order.isLive());
        }
    }

    /** A list at one moment. Its id is that of its first order. */
    record OrderList(long id, int session, int instrument, String name, boolean isOco, long timeNs, List<Leg> legs) {
        OrderList(final Order first) {
            this(first.terms().listId(), first.session(), first.symbol().id(), nameOf(first),
                first.terms().instructions().contingency() == Contingency.OCO, first.enteredNs(), List.of());
        }

        boolean isLive() {
            return legs.stream().anyMatch(Leg::isLive);
        }

        OrderList with(final Order order) {
            final Map<Long, Leg> changed = new LinkedHashMap<>();
            legs.forEach(leg -> changed.put(leg.id(), leg));
            changed.put(order.id(), new Leg(order));
            return new OrderList(
                id, session, instrument, name, isOco, order.changedNs(), List.copyOf(changed.values()));
        }
    }

    /** The state that a checkpoint holds. */
    record State(List<OrderList> lists) {
    }

    private static final class SessionLists {
        private final Map<Long, OrderList> live = new LinkedHashMap<>();
        private final Map<Long, OrderList> closed = new LinkedHashMap<>();
        private final Map<String, Long> ids = new HashMap<>();
    }

    OrderLists(final ExchangeView exchange) {
        this.exchange = exchange;
        exchange.checkpointed("json.lists", State.class, this::save, state -> state.lists().forEach(this::keep));
    }

    /** A list that was entered without a name has that of its first order. */
    static String nameOf(final Order first) {
        return Objects.requireNonNullElse(first.terms().attribute(OrderRequestParser.LIST_NAME), first.terms().name());
    }

    private State save() {
        return new State(sessions.values().stream()
            .flatMap(each -> Stream.concat(each.closed.values().stream(), each.live.values().stream())).toList());
    }

    /** Applies a record, and returns the lists that it has started, closed, or whose legs it has renamed. */
    Collection<OrderList> onDecision(final Decision decision) {
        Map<Long, OrderList> changed = null;
        for (final Execution each : decision.executions()) {
            final Order order = each.order();
            final long id = order.terms().listId();
            final boolean isNew = each.kind() == Execution.Kind.ACCEPTED;
            final OrderList before =
                id == 0 ? null : isNew && id == order.id() ? new OrderList(order) : of(order.session()).live.get(id);
            if (before != null) {
                final OrderList after = before.with(order);
                keep(after);
                if (isNew || !after.isLive() || !each.before().equals(order.terms().name())) {
                    changed = changed == null ? new LinkedHashMap<>() : changed;
                    changed.put(id, after);
                }
            }
        }
        return changed == null ? List.of() : changed.values();
    }

    private void keep(final OrderList list) {
        final SessionLists lists = of(list.session());
        lists.ids.put(list.name(), list.id());
        if (list.isLive()) {
            lists.live.put(list.id(), list);
            return;
        }
        lists.live.remove(list.id());
        lists.closed.put(list.id(), list);
        if (lists.closed.size() > SessionOrderCache.KEPT) {
            final OrderList oldest = lists.closed.remove(lists.closed.keySet().iterator().next());
            lists.ids.remove(oldest.name(), oldest.id());
        }
    }

    /** Returns null if the list is not known. */
    OrderList find(final int session, final long id) {
        return of(session).live.getOrDefault(id, of(session).closed.get(id));
    }

    OrderList find(final int session, final String name) {
        final Long id = of(session).ids.get(name);
        return id == null ? null : find(session, id);
    }

    Collection<OrderList> live(final int session) {
        return of(session).live.values();
    }

    /** Rebuilds the lists that are older than the records read from their live orders. */
    void onCaughtUp() {
        if (isCaughtUp) {
            return;
        }
        isCaughtUp = true;
        final Map<Long, OrderList> older = new LinkedHashMap<>();
        exchange.sessions().stream().flatMap(session -> exchange.orderCache(session).liveOrders().stream())
            .filter(order -> order.terms().listId() != 0 && find(order.session(), order.terms().listId()) == null)
            .forEach(order -> older.compute(order.terms().listId(),
                (id, list) -> (list == null ? new OrderList(order) : list).with(order)));
        older.values().forEach(this::keep);
    }

    private SessionLists of(final int session) {
        return sessions.computeIfAbsent(session, id -> new SessionLists());
    }
}
