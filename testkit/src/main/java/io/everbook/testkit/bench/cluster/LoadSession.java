package io.everbook.testkit.bench.cluster;

import io.everbook.client.ClientCounter;

/**
 * One connection of the load generator, with its own endless flow of commands. Responses arrive in the order of the
 * commands. Not thread-safe.
 */
interface LoadSession extends AutoCloseable {
    /** The maximum number of commands that one session has in flight. */
    int WINDOW = 1_024;

    /** The maximum number of commands that this connection has in flight. */
    default int window() {
        return WINDOW;
    }

    /** Whether the session has logged on. */
    boolean isReady();

    /** Queues the next command, and sends a batch that is full. Returns false if there is no room. */
    boolean submit();

    /** Sends the queued commands, receives responses, and returns the amount of work done. */
    int poll();

    /** The number of commands that have a response. */
    long answered();

    /** Reads a counter of the client, or returns 0 if it has none. */
    default long counter(final ClientCounter counter) {
        return 0;
    }

    @Override
    void close();
}
