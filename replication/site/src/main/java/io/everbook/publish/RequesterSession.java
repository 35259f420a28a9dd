package io.everbook.publish;

import org.agrona.DirectBuffer;

/** The state that a reader keeps for one requester. Used by the endpoint's thread. */
interface RequesterSession extends AutoCloseable {
    /** Handles a request, which has not been validated yet. */
    void onRequest(DirectBuffer buffer, int offset, int length, long nowNs);

    /** Does background work. */
    default int poll(final long nowNs) {
        return 0;
    }

    /** Whether the session continues to send without further requests. */
    default boolean isLasting() {
        return false;
    }

    @Override
    default void close() {
    }

    /** Makes sessions. */
    @FunctionalInterface
    interface Factory {
        /**
         * Opens a session.
         *
         * @param requester the participant; 0 for the operator, which may see everything; -1 if unauthenticated.
         */
        RequesterSession open(ResponsePublication responses, int requester);
    }
}
