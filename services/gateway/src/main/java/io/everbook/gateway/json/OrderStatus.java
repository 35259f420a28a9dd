package io.everbook.gateway.json;

/** Binance's order statuses. Checkpoints store the ordinals, so add new values at the end. */
enum OrderStatus {
    PENDING_NEW, NEW, PARTIALLY_FILLED, FILLED, CANCELED, EXPIRED, EXPIRED_IN_MATCH
}
