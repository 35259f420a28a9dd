package io.everbook.embedded;

import io.everbook.api.internal.Internal;
import io.everbook.engine.MatchingEngine;

/**
 * Lets other packages of Everbook read the engine of an embedded exchange. Use it on the exchange's thread.
 *
 * @hidden
 */
@Internal
public final class EngineAccess {
    private EngineAccess() {
    }

    /**
     * Returns the engine, which the caller must not change.
     *
     * @param exchange the exchange.
     * @return its engine.
     */
    public static MatchingEngine engine(final EmbeddedExchange exchange) {
        return exchange.readable();
    }
}
