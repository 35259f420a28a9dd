package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.state.Order;

/** Encodes an order for a response. Query threads may call it. */
@FunctionalInterface
public interface OrderFormat {
    /** The status is one of Binance's spot statuses. */
    JsonObject encode(Order order, String status);
}
