package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;

import java.util.List;
import java.util.Map;

/** Encodes an order for a response. Query threads may call it. */
@FunctionalInterface
public interface OrderFormat {
    /** The status is one of Binance's spot statuses. */
    JsonObject encode(Order order, String status);

    /** Returns a format for orders in these symbols that shows their names, because a perpetual has two. */
    default OrderFormat naming(final List<Symbol> symbols) {
        final Map<Integer, Symbol> byId = Symbol.byId(symbols);
        return (order, status) -> Json.with(encode(order, status), "symbol", byId.get(order.symbol().id()).pair());
    }
}
