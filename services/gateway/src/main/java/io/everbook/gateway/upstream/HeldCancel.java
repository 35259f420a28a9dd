package io.everbook.gateway.upstream;

import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MassQuoteDecoder;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Waits for the orders whose cancels are pending, and then gives the decision as if the command had come after the
 * paused work: it holds the orders' last executions, and the cancel of an order that has closed otherwise is rejected.
 */
final class HeldCancel implements HeldDecision {
    private final LongHashSet open = new LongHashSet();
    private final LongHashSet lists = new LongHashSet();
    private final IntHashSet instruments = new IntHashSet();
    private final List<Execution> executions;
    private final RequestCallback callback;
    private final SessionOrderCache orderCache;
    private final long sequence;
    private CommandResult result;
    private long timeNs;

    private HeldCancel(
        final RequestCallback callback, final Decision first, final SessionOrderCache orderCache,
        final List<Order> orders) {
        this.callback = callback;
        this.orderCache = orderCache;
        result = first.result();
        sequence = first.sequence();
        timeNs = first.timeNs();
        executions = new ArrayList<>(result.isPending() ? List.of() : first.executions());
        for (final Order order : orders) {
            open.add(order.id());
            lists.add(order.terms().listId());
            instruments.add(order.symbol().id());
        }
        lists.remove(0);
    }

    /** Returns null if the submitter has nothing to wait for. */
    static HeldCancel of(final RequestCallback callback, final Decision decision, final ExchangeView exchange) {
        final CommandResult result = decision.result();
        final Predicate<Order> awaited = callback.awaitedCancels();
        if (awaited == null || !result.isPending() && !mayHaveLeftOrders(result, exchange)) {
            return null;
        }
        final SessionOrderCache orderCache = exchange.orderCache(result.session());
        final List<Order> orders = result.isPending() ? List.of(result.order())
            : orderCache.liveOrders().stream().filter(order -> exchange.isPaused(order.symbol().id()))
                .filter(order -> result.instrument() == 0 || order.symbol().id() == result.instrument())
                .filter(awaited).toList();
        return orders.isEmpty() ? null : new HeldCancel(callback, decision, orderCache, orders);
    }

    /** A mass cancel of all instruments is repeated without a wait for as long as it finds orders that can end. */
    private static boolean mayHaveLeftOrders(final CommandResult result, final ExchangeView exchange) {
        return result.template() == MassQuoteDecoder.TEMPLATE_ID
            || result.template() == MassCancelDecoder.TEMPLATE_ID && result.remaining() > 0
            && (result.instrument() == 0 ? result.cancelled() == 0 : exchange.isPaused(result.instrument()));
    }

    @Override
    public void onDecision(final Decision later) {
        final Order single = result.isPending() ? orderCache.order(result.order().id()) : null;
        if (single != null && single.isLive()) {
            return;
        }
        timeNs = later.timeNs();
        for (final Execution each : later.executions()) {
            if (each.order().session() == result.session() && !each.order().isLive()) {
                onClosed(each);
            }
        }
    }

    private void onClosed(final Execution last) {
        final Order order = last.order();
        final boolean isAwaited = open.remove(order.id());
        if (isAwaited && result.isPending()) {
            result = order.ended() == EndReason.REQUESTED ? result : result.tooLate(order);
            executions.add(new Execution(last.id(), last.kind(), order, last.before(), last.fill(), true));
        } else if (isAwaited || lists.contains(order.terms().listId())) {
            executions.add(last);
        }
    }

    /** A mass cancel may not have reached all orders, which then stay open. */
    @Override
    public boolean isFinished(final ExchangeView exchange) {
        return open.isEmpty() || !result.isPending() && instruments.stream().noneMatch(exchange::isPaused);
    }

    @Override
    public void respond() {
        callback.onDecided(
            new Decision(sequence, timeNs, executions, result, List.of(), Map.of(), List.of(), List.of()));
    }

    @Override
    public void abandon(final String reason) {
        callback.onFailed(reason, true);
    }
}
