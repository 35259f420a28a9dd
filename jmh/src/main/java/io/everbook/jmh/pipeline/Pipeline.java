package io.everbook.jmh.pipeline;

import io.everbook.jmh.engine.CyclicFlow;

/**
 * An exchange with one spot instrument and funded accounts, which reports to {@link Responses}. One thread opens it,
 * sends its commands and closes it. It is public for {@link OtherBuild}'s class loader.
 */
public interface Pipeline extends CyclicFlow.Target, AutoCloseable {
    /** The id of the instrument. */
    int INSTRUMENT = 1;
    /** The id of the asset that is traded. */
    int BASE_ASSET = 1;
    /** The id of the asset that pays. */
    int QUOTE_ASSET = 2;
    /** The number of accounts, whose ids start at 1. */
    int ACCOUNTS = 1_000;
    /** Each account's first balance of each asset. */
    long FUNDS = 1L << 50;

    /**
     * Returns the account that owns an order.
     *
     * @param order the sender's id of the order.
     */
    static int account(final long order) {
        return 1 + (int) (order % ACCOUNTS);
    }

    /** Is called repeatedly while the sender has no command to send. */
    void idle();

    /** Waits for the background work that the completed commands have caused, so that its CPU time is counted. */
    default void awaitBackground() {
    }

    @Override
    void close();
}
