package io.everbook.gateway.json;

import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Order;

/** Describes orders in the words of the JSON API, for an exchange view that has no JSON server. */
public final class OrderDescriptions implements ExchangeViewListener {
    private final OrderStatuses statuses;

    /** Creates an instance. Add it to the view before the listeners that use it. */
    public OrderDescriptions(final ExchangeView exchange) {
        statuses = new OrderStatuses(exchange);
    }

    @Override
    public void onDecision(final Decision decision) {
        statuses.onDecision(decision);
    }

    /** Returns the status of an order that is live, or that the current record has closed. */
    public String status(final Order order) {
        return statuses.of(order).name();
    }

    public static String type(final Order order) {
        return OrderJsonEncoder.type(order.terms());
    }

    /** Returns the client id of the list whose first order this is. */
    public static String listName(final Order first) {
        return OrderLists.nameOf(first);
    }
}
