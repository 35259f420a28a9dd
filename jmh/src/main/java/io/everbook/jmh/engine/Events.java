package io.everbook.jmh.engine;

/** Receives the results of each message from an order book. Messages are identified by their index in the flow. */
interface Events {
    /** A new order is acknowledged. */
    void accepted(int message);

    /**
     * The message's order trades with one that rests.
     *
     * @param message the index of the message in the flow.
     * @param maker the sender's id of the order that rests.
     */
    void traded(int message, long price, long quantity, long maker);

    /** The message's order has ended, or the rest of it. */
    void cancelled(int message, boolean buys, long price);

    /** An order is modified as the message says. */
    void modified(int message);

    /** The order to cancel or modify does not exist. */
    void rejected(int message);
}
