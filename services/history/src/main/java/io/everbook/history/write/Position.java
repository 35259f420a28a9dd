package io.everbook.history.write;

import io.everbook.gateway.state.ExchangeView;

/** The last record whose rows are in the database, or in a batch. */
public record Position(long sequence, long checksum, int generation, long timeNs) {
    static Position of(final ExchangeView exchange) {
        return new Position(exchange.sequence(), exchange.chain(), exchange.generation(), exchange.timeNs());
    }
}
