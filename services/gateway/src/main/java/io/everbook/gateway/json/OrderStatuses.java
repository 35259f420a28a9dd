package io.everbook.gateway.json;

import io.everbook.engine.VenueView;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Gives each order its status. Two final statuses depend on the record that closed the order, and are stored for as
 * long as the order is: an order by amount that ran out of liquidity, and a leg that was cancelled with its list.
 */
final class OrderStatuses {
    private final Map<Long, Stored> stored = new LinkedHashMap<>();
    private final ExchangeView exchange;
    private int pruneAt = SessionOrderCache.KEPT;

    /** A final status that the order alone does not show. */
    record Stored(int session, long orderId, OrderStatus status) {
    }

    /** The state that a checkpoint holds. */
    record State(List<Stored> statuses) {
    }

    OrderStatuses(final ExchangeView exchange) {
        this.exchange = exchange;
        exchange.checkpointed("json.statuses", State.class, () -> new State(List.copyOf(stored.values())),
            state -> state.statuses().forEach(each -> stored.put(each.orderId(), each)));
    }

    /** Returns the statuses of a session's current orders, for use on another thread. */
    Function<Order, OrderStatus> copy(final int session) {
        final Map<Long, Stored> own = exchange.orderCache(session).endedOrders().stream()
            .map(order -> stored.get(order.id())).filter(Objects::nonNull)
            .collect(Collectors.toMap(Stored::orderId, each -> each));
        return order -> of(order, own);
    }

    OrderStatus of(final Order order) {
        return of(order, stored);
    }

    private static OrderStatus of(final Order order, final Map<Long, Stored> stored) {
        final Stored special = order.isLive() ? null : stored.get(order.id());
        if (special != null) {
            return special.status();
        }
        if (order.ended() != null) {
            return switch (order.ended()) {
                case REQUESTED, MASS_CANCEL, REPLACED, AMENDED_BELOW_EXECUTED, DISCONNECTED, DEAD_MANS_SWITCH,
                    KILL_SWITCH -> OrderStatus.CANCELED;
                case SELF_TRADE -> OrderStatus.EXPIRED_IN_MATCH;
                default -> OrderStatus.EXPIRED;
            };
        }
        if (order.executed() == 0) {
            return order.isPendingLeg() ? OrderStatus.PENDING_NEW : OrderStatus.NEW;
        }
        return order.isLive() ? OrderStatus.PARTIALLY_FILLED : OrderStatus.FILLED;
    }

    void onDecision(final Decision decision) {
        if (stored.size() > pruneAt) {
            stored.values().removeIf(each -> exchange.orderCache(each.session()).order(each.orderId()) == null);
            pruneAt = SessionOrderCache.KEPT + 2 * stored.size();
        }
        long cancelledList = 0;
        for (final Execution each : decision.executions()) {
            final Order order = each.order();
            if (each.kind() == Execution.Kind.ENDED && order.terms().listId() != 0) {
                if (order.ended() == EndReason.CONTINGENCY && order.terms().listId() == cancelledList) {
                    stored.put(order.id(), new Stored(order.session(), order.id(), OrderStatus.CANCELED));
                }
                cancelledList = of(order) == OrderStatus.CANCELED ? order.terms().listId() : 0;
            } else if (each.kind() == Execution.Kind.TRADED && !order.isLive()
                && order.terms().instructions().quoteAmount() > 0 && affordsAnotherLot(each, decision)) {
                stored.put(order.id(), new Stored(order.session(), order.id(), OrderStatus.EXPIRED));
            }
        }
    }

    /** The engine turns an amount into the quantity on offer, so it reports a complete fill even in a thin book. */
    private boolean affordsAnotherLot(final Execution last, final Decision decision) {
        final Order order = last.order();
        final Symbol symbol = order.symbol();
        final VenueView.Listing listing = exchange.view().instrument(symbol.id());
        final boolean buys = order.terms().side() == Side.BUY;
        final long best = exchange.bestPrice(symbol, buys ? Side.SELL : Side.BUY);
        final long price = Math.max(last.fill().price(), best == OrderTerms.NONE ? 0 : best);
        final BigDecimal needed = order.notional().add(symbol.notional(price, listing == null ? 1 : listing.lotSize()));
        final BigDecimal amount = symbol.quoteUnits().of(order.terms().instructions().quoteAmount());
        if (best == OrderTerms.NONE) {
            return needed.compareTo(amount) <= 0;
        }
        // Liquidity is left, so the rest of the amount may have gone to rounding, or to fees that it includes.
        BigDecimal traded = BigDecimal.ZERO;
        BigDecimal costs = BigDecimal.ZERO;
        for (final Execution each : decision.executions()) {
            if (each.kind() == Execution.Kind.TRADED && each.order().id() == order.id()) {
                traded = traded.add(symbol.notional(each.fill().price(), each.fill().quantity()));
                final long fee = buys && !each.fill().isFeeInBase() ? Math.max(0, each.fill().fee()) : 0;
                costs = costs.add(symbol.quoteUnits().of(1 + fee));
            }
        }
        return needed.multiply(traded.add(costs)).compareTo(amount.multiply(traded)) <= 0;
    }
}
