package io.everbook.jmh.engine;

import io.everbook.testkit.replay.FlowReport;

/**
 * An engine in the race. One thread.
 */
interface BenchmarkedEngine {
    /**
     * Plays the whole flow once and tells what came of it. Keeps what whoever sends the messages knows by then, such as
     * the exchange's ids of the orders.
     *
     * @return the report.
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
     * Takes a message of a flow that was played before, whose sender learns anew what the exchange calls its orders.
     *
     * @param message its place in the flow, one after the other.
     */
    default void applyAgain(final int message) {
        apply(message);
    }
}
