package io.everbook.gateway.fix;

import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.function.IntConsumer;

/** The application behind a FIX session: order entry, a drop copy, or market data. */
interface Service {
    /** The MsgSeqNum that the client must send next, or 0 if unknown. A Logon is checked before {@link #open}. */
    default int nextIncoming() {
        return 0;
    }

    /** The MsgSeqNum of the next message to the client, or 0 if unknown. */
    default long nextOutgoing() {
        return 0;
    }

    /** Either refuses the connection, or calls back, now or later, with the MsgSeqNum expected from the client. */
    void open(Message logon, IntConsumer nextIncoming);

    /** Numbers and sends a message of the session layer. All its fields, also those of the header, are in the body. */
    void originate(char type, Message message, int nextIncoming);

    /** Unless this throws, the service records the request in the metrics, now or once it is decided. */
    void onRequest(char type, Message request) throws FieldNotFound, UnsupportedMessageType;

    /** Both limits are inclusive. An upper limit of 0 means the newest message. */
    void onResendRequest(long from, long to);

    /** Sends some of the waiting messages, and returns whether more could be sent at once. */
    boolean pump();

    /** Whether a message of the session layer has not been written yet. */
    default boolean hasUnsentAdmin() {
        return false;
    }

    default void tick(final long nowNs) {
    }

    default void onClosed() {
    }
}
