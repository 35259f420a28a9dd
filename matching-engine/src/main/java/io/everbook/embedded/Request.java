package io.everbook.embedded;

/**
 * A request that another thread queues for the exchange's thread.
 */
interface Request {
    /** Runs the request on the exchange's thread, and keeps the result for {@link #answer}. */
    void run();

    /** Delivers the result, after the call into the exchange has returned. */
    void answer();

    /** Fails the request with the given reason. */
    void refuse(RuntimeException reason);
}
