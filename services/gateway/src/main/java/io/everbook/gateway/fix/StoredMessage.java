package io.everbook.gateway.fix;

import java.nio.ByteBuffer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * An outgoing FIX message in the resend store, without its header.
 *
 * @param previous the position of the session's previous message in the store.
 * @param executionId the execution id of the event from which the message was generated.
 * @param isCopied whether drop copies include the message.
 */
record StoredMessage(
    long previous, long executionId, long timeMs, int participant, int session, char type, boolean isCopied,
    String body) {

    /** The participant of a forwarded report, whose original is the one that drop copies show. */
    static final int NO_DROP_COPY = -1;

    private static final int HEADER_LENGTH = 3 * Long.BYTES + 2 * Integer.BYTES + Character.BYTES + 1 + Short.BYTES;

    boolean isInDropCopy() {
        return isCopied && participant != NO_DROP_COPY;
    }

    int length() {
        return HEADER_LENGTH + body.length();
    }

    /** Returns whether this is a session-level message, which is skipped in a resend. */
    boolean isAdmin() {
        return "0125A".indexOf(type) >= 0;
    }

    void write(final ByteBuffer to) {
        to.putShort((short) body.length()).putLong(previous).putLong(executionId).putLong(timeMs).putInt(participant)
            .putInt(session).putChar(type).put((byte) (isCopied ? 1 : 0)).put(body.getBytes(ISO_8859_1));
    }

    static StoredMessage read(final ByteBuffer from) {
        final int length = from.getShort();
        return new StoredMessage(
            from.getLong(), from.getLong(), from.getLong(), from.getInt(), from.getInt(), from.getChar(),
            from.get() == 1, new String(from.array(), from.position(), length, ISO_8859_1));
    }
}
