package io.everbook.outcome;

import net.openhft.chronicle.values.Group;

/** The map key of a session and a client order id, which leads to the latest order with that id. */
interface ClientKey {
    @Group(1)
    long high();

    void high(long high);

    @Group(2)
    long low();

    void low(long low);

    @Group(3)
    int session();

    void session(int session);
}
