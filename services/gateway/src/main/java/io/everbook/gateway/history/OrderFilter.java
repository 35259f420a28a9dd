package io.everbook.gateway.history;

import io.everbook.gateway.state.Order;
import io.everbook.protocol.OrderType;

import java.util.function.Predicate;

/** Selects the orders of a history query. A stop that has triggered is both working and conditional. */
public enum OrderFilter implements Predicate<Order> {
    ALL, WORKING, CONDITIONAL;

    @Override
    public boolean test(final Order order) {
        return switch (this) {
            case ALL -> true;
            case WORKING -> order.isWorking();
            case CONDITIONAL -> !order.isWorking() || isStop(order.terms().type());
        };
    }

    private static boolean isStop(final OrderType type) {
        return type != OrderType.LIMIT && type != OrderType.MARKET && type != OrderType.PEGGED;
    }
}
