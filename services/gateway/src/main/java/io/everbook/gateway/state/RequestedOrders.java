package io.everbook.gateway.state;

import io.everbook.engine.Genesis;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Forwards one record's executions of requested orders to the holders of their accounts, if the order trades in it.
 *
 * <p>The recipients are taken from the record's events, and never from the engine or a cache. Those differ between
 * gateways that have started at different records, yet all must give a FIX session the same count of messages.
 */
final class RequestedOrders {
    private final Map<Long, Holder> holders = new HashMap<>();
    private final Set<Long> accepted = new HashSet<>();
    private final ExchangeView exchange;
    private final ExtensionReports reports;
    private final Map<Long, Bust> busts;

    private record Holder(int participant, List<Integer> sessions) {
    }

    /** The busts are given by execution id. */
    RequestedOrders(final ExchangeView exchange, final ExtensionReports reports, final Map<Long, Bust> busts) {
        this.exchange = exchange;
        this.reports = reports;
        this.busts = busts;
    }

    /** Takes the operator session's executions, and adds their copies to the caches. */
    Map<Long, Decision.Forwarded> forward(final List<Execution> executions) {
        for (final Execution each : executions) {
            if (each.kind() == Execution.Kind.ACCEPTED) {
                accepted.add(each.order().id());
            } else if (each.fill() != null) {
                holders.computeIfAbsent(each.order().id(), id -> holderOf(each));
            }
        }
        final Map<Long, Decision.Forwarded> forwarded = new LinkedHashMap<>();
        for (final Execution each : executions) {
            final Holder holder = holders.get(each.order().id());
            if (holder != null) {
                forwarded.put(each.id(), new Decision.Forwarded(holder.participant(), holder.sessions().stream()
                    .filter(session -> session != each.order().session()).map(session -> copy(each, session))
                    .toList()));
            }
        }
        return forwarded;
    }

    private Holder holderOf(final Execution execution) {
        final Order order = execution.order();
        final ExtensionReport change = reports.changeOf(execution);
        // A bust has no client order id, but only an extension lets the operator trade for another participant.
        final boolean isRequested = execution.kind() == Execution.Kind.TRADED ? order.isRequested()
            : change != null && change.participant() != Genesis.OPERATOR_PARTICIPANT;
        if (isRequested && change != null) {
            return new Holder(change.participant(), change.sessions());
        }
        final Instructions entered = order.terms().instructions();
        return isRequested && accepted.contains(order.id())
            ? new Holder(entered.participant(), reports.sessionsOf(entered.account())) : null;
    }

    /** A session cannot change the order and may not see its end, so it never holds it as a live one. */
    private Execution copy(final Execution execution, final int session) {
        final SessionOrderCache orderCache = exchange.orderCache(session);
        if (busts.containsKey(execution.id())) {
            return busts.get(execution.id()).applyTo(session, orderCache);
        }
        final Execution copy = new Execution(execution.id(), execution.kind(), execution.order().inSession(session),
            execution.before(), execution.fill(), false);
        if (!copy.order().isLive()) {
            orderCache.keep(copy.order());
        }
        if (copy.kind() == Execution.Kind.TRADED) {
            orderCache.traded(copy);
        }
        return copy;
    }
}
