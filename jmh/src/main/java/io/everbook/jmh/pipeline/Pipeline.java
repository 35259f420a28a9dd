package io.everbook.jmh.pipeline;

import io.everbook.jmh.engine.CyclicFlow;

/**
 * An exchange with one spot instrument and funded accounts, which reports to {@link Responses}. One thread opens it,
 * sends its commands and closes it.
 */
interface Pipeline extends CyclicFlow.Target, AutoCloseable {
    int INSTRUMENT = 1;
    int BASE_ASSET = 1;
    int QUOTE_ASSET = 2;
    int ACCOUNTS = 1_000;
    long FUNDS = 1L << 50;

    /** Returns the account that owns an order. */
    static int account(final long order) {
        return 1 + (int) (order % ACCOUNTS);
    }

    /** Is called repeatedly while the sender has no command to send. */
    void idle();

    @Override
    void close();
}
