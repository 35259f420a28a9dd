package io.everbook.gateway.history;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.gateway.state.Symbol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A copy of what the gateway remembers of a session, for a gateway without a database. It is made on the gateway's
 * thread and read on another. Each query throws a {@link HistoryException} if its page would be incomplete.
 */
public final class RecentOrders {
    private final List<Order> orders;
    private final List<Execution> fills;
    private final long ordersMissingNs;
    private final long fillsMissingNs;
    private final long firstRisingId;

    /** Copies references to the session's immutable orders and fills. */
    public RecentOrders(final ExchangeView exchange, final int session) {
        final SessionOrderCache cache = exchange.orderCache(session);
        final long unreadNs = cache.hasForgotten() || cache.lastEvent() < 0 ? exchange.unreadUntilNs() : 0;
        orders = new ArrayList<>(cache.endedOrders());
        ordersMissingNs = Math.max(unreadNs,
            cache.hasForgotten() && orders.size() == SessionOrderCache.KEPT ? orders.get(0).changedNs() : 0);
        orders.addAll(cache.liveOrders());
        firstRisingId = exchange.view().firstRisingOrderId();
        fills = new ArrayList<>(cache.trades());
        fillsMissingNs = Math.max(unreadNs, cache.evictedTradeNs());
    }

    /** Returns orders by id if the page begins at an id, and otherwise by time of entry. */
    public List<Order> orders(final Symbol symbol, final OrderFilter filter, final Page page) {
        return select(filter.and(order -> order.symbol().id() == symbol.id()), page);
    }

    /** Returns the legs of each list, beginning with its first order. */
    public List<List<Order>> lists(final Set<Integer> omittedInstruments, final Page page) {
        final Map<Long, List<Order>> legs = orders.stream()
            .sorted(Comparator.comparing(order -> order.id() != order.terms().listId()))
            .collect(Collectors.groupingBy(order -> order.terms().listId()));
        final Predicate<Order> isFirst = order -> order.id() == order.terms().listId();
        return select(isFirst.and(order -> !omittedInstruments.contains(order.symbol().id())), page).stream()
            .map(first -> legs.get(first.id())).toList();
    }

    /** Returns the orders that pass a filter, including those that an extension has requested. */
    public List<Order> select(final Predicate<Order> filter, final Page page) {
        final List<Order> rows = page.of(orders.stream().filter(filter)
            .sorted(Comparator.comparingLong(page.isById() ? Order::id : Order::enteredNs)),
            Order::id, Order::enteredNs);
        if (ordersMissingNs == 0 || page.reachNs(rows, Order::enteredNs) > ordersMissingNs
            || orders.stream().anyMatch(order -> order.id() >= firstRisingId && order.id() <= page.fromId()
                && order.enteredNs() > ordersMissingNs)) {
            return rows;
        }
        throw HistoryException.incomplete(ordersMissingNs);
    }

    /** Returns fills. Order id 0 selects all orders. */
    public List<Execution> fills(final Symbol symbol, final long orderId, final Page page) {
        final List<Execution> ofSymbol =
            fills.stream().filter(each -> each.order().symbol().id() == symbol.id()).toList();
        final List<Execution> rows = page.of(
            ofSymbol.stream().filter(each -> orderId == 0 || each.order().id() == orderId),
            each -> each.fill().tradeId(), each -> each.order().changedNs());
        if (fillsMissingNs == 0 || page.startNs() > fillsMissingNs
            || orders.stream().anyMatch(order -> order.id() == orderId && order.enteredNs() > fillsMissingNs)
            || !ofSymbol.isEmpty() && ofSymbol.get(0).fill().tradeId() < page.fromId()
            || !page.isForward() && rows.size() >= page.limit() && rows.get(0) != fills.get(0)) {
            return rows;
        }
        throw HistoryException.incomplete(fillsMissingNs);
    }
}
