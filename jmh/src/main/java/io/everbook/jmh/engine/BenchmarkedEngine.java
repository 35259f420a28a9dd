package io.everbook.jmh.engine;

import io.everbook.testkit.replay.FlowReport;

/**
 * An engine under comparison. Not thread-safe.
 */
interface BenchmarkedEngine {
    /**
     * Runs the whole flow once and keeps the information that a sender would have learned, such as exchange order ids.
     *
     * @return the report of the results.
     */
    FlowReport rehearse();

    /** Empties the book, and readies all that is there before the first message. */
    void begin();

    /**
     * Takes a message: what is timed.
     *
     * @param message its place in the flow, one after the other.
     */
    void apply(int message);

    /**
     * Empties the book again, without new objects where the contender can; {@link #applyAgain} follows.
     *
     * @param messages how many will be taken, from the flow's first on.
     */
    default void beginAgain(final int messages) {
        begin();
    }

    /**
     * Applies a message in a repetition of the flow, in which orders receive new exchange ids.
     *
     * @param message the index of the message; messages must be applied in order.
     */
    default void applyAgain(final int message) {
        apply(message);
    }
}
