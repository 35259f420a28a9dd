package io.everbook.gateway.futures;

import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.json.OrderFormat;
import io.everbook.gateway.json.Params;
import io.everbook.gateway.json.Target;
import io.everbook.gateway.state.Order;

/** Binance has separate routes for plain and conditional orders. Here both are orders of the engine, with one id. */
enum OrderKind {
    PLAIN("orderId", "origClientOrderId", "newClientOrderId", OrderFilter.WORKING, FuturesJson::order),
    ALGO("algoId", "clientAlgoId", "clientAlgoId", OrderFilter.CONDITIONAL, FuturesJson::algoOrder);

    final String idParameter;
    final String newNameParameter;
    final OrderFilter filter;
    final OrderFormat format;
    private final String nameParameter;

    OrderKind(
        final String idParameter, final String nameParameter, final String newNameParameter, final OrderFilter filter,
        final OrderFormat format) {
        this.idParameter = idParameter;
        this.nameParameter = nameParameter;
        this.newNameParameter = newNameParameter;
        this.filter = filter;
        this.format = format;
    }

    Target target(final Params params) {
        return new Target(params, idParameter, nameParameter);
    }

    /** A conditional order becomes a plain open order when it triggers. */
    boolean isOpen(final Order order) {
        return order != null && order.isLive() && order.isWorking() == (this == PLAIN);
    }
}
