package io.everbook.jmh.engine;

import io.everbook.testkit.replay.FlowReport;

/** An engine under comparison. Not thread-safe. */
interface BenchmarkedEngine {
    /**
     * Runs the whole flow once and keeps the information that a sender would have learned, such as exchange order ids.
     */
    FlowReport dryRun();

    /** Empties the book and restores the state before the first message. */
    void begin();

    /**
     * Applies a message. This is the measured operation.
     *
     * @param message the index of the message in the flow.
     */
    void apply(int message);

    /**
     * Empties the book for {@link #applyAgain}, without allocating if the engine supports that.
     *
     * @param messages the number of messages that will be applied, starting with the first.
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
