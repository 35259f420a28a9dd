package io.everbook.embedded;

/**
 * A request that another thread queues for the exchange's thread.
 */
interface Request {
    /** Does it, on the exchange's thread, and keeps the answer for {@link #answer}. */
    void run();

    /** Gives the answer, when nobody is inside the exchange any more. */
    void answer();

    /** Gives the reason in place of an answer. */
    void refuse(RuntimeException reason);
}
