package io.everbook.gateway.fix;

import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.function.IntConsumer;

/**
 * What a connection is for: order entry, a drop copy, or market data.
 */
interface Service {
    /** Gets ready, and then has the connection go on with the number that the customer owes. */
    void open(Message logon, IntConsumer nextIncoming);

    /** Sends what the session layer has to say; the customer owes that number next. */
    void say(char type, Message message, int nextIncoming);

    void onRequest(char type, Message request) throws FieldNotFound, UnsupportedMessageType;

    /** Both inclusive; up to 0 is all. */
    void onResendRequest(long from, long to);

    /** Sends some of what waits; true if there is more that it could. */
    boolean pump();

    /** Whether something that it was told to say isn't on the wire yet. */
    default boolean isSpeaking() {
        return false;
    }

    default void tick(final long nowNs) {
    }

    default void onClosed() {
    }
}
