package io.everbook.gateway.fix;

import io.everbook.gateway.state.Memo;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Addresses a response: Sender fields become Target fields, OnBehalfOf fields become DeliverTo fields, and vice versa.
 */
final class ReturnRoute {
    /** Pairs of opposite tags: SubID and LocationID, then the CompID, SubID and LocationID of a third party. */
    private static final int[] PAIRS = {50, 57, 142, 143, 115, 128, 116, 129, 144, 145};
    private static final int SESSION_TAGS = 4;
    /** A Reject has to fit into one memo together with its route. */
    private static final int LENGTH_MAX = 180;

    private ReturnRoute() {
    }

    /** The header fields of the response to one message. */
    static Map<Integer, String> of(final InboundMessage message) {
        return reverse(message, PAIRS.length);
    }

    /** The default header fields of all messages to the connection that sent this Logon. */
    static Map<Integer, String> ofSession(final InboundMessage logon) {
        return reverse(logon, SESSION_TAGS);
    }

    private static Map<Integer, String> reverse(final InboundMessage message, final int tags) {
        final Map<Integer, String> route = new LinkedHashMap<>();
        int room = LENGTH_MAX;
        for (int i = 0; i < tags; i++) {
            final String value = Memo.printable(message.get(PAIRS[i]));
            final int length = "000=|".length() + value.length();
            if (!value.isEmpty() && length <= room) {
                route.put(PAIRS[i ^ 1], value);
                room -= length;
            }
        }
        return route;
    }
}
