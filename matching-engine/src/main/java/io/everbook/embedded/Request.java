package io.everbook.embedded;

import io.everbook.engine.Lookahead;

/** A request that another thread queues for the exchange's thread. */
interface Request {
    /** Notes the request's command, if it has one, some time before {@link #run}. */
    default void addTo(final Lookahead lookahead) {
    }

    /** Runs the request on the exchange's thread, and keeps the result for {@link #answer}. */
    void run();

    /** Delivers the result, after the call into the exchange has returned. */
    void answer();

    /** Fails the request with the given reason. */
    void refuse(RuntimeException reason);
}
