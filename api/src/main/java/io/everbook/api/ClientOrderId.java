package io.everbook.api;

import io.everbook.protocol.ClientOrderIdDecoder;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/**
 * The 16 bytes of a client order id as people write them: up to 16 characters, such as {@code web-20261}, or a UUID.
 * What is given comes back the same from the events, as {@link #text(ClientOrderIdDecoder)} or
 * {@link #uuid(ClientOrderIdDecoder)}. Any thread.
 */
public final class ClientOrderId {
    private static final int LENGTH = 16;
    private static final int UUID_TEXT_LENGTH = 36;
    private static final char FIRST = ' ';
    private static final char LAST = '~';

    private ClientOrderId() {
    }

    /**
     * The bytes that a text stands for.
     *
     * @param text up to 16 characters from space to tilde, or a UUID as {@link UUID#toString()} writes it; empty: none.
     * @return the first eight bytes and the last.
     * @throws IllegalArgumentException if it is neither.
     */
    public static UUID parse(final String text) {
        final UUID id = text.length() == UUID_TEXT_LENGTH ? parseUuid(text) : ofCharacters(text);
        if (id == null || !text(id).equals(text)) {
            throw new IllegalArgumentException("'" + text + "' is not a valid client order id: expected up to " + LENGTH
                + " ASCII characters, or a UUID in lower case");
        }
        return id;
    }

    private static UUID parseUuid(final String text) {
        try {
            return UUID.fromString(text);
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    private static UUID ofCharacters(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        final ByteBuffer id = ByteBuffer.wrap(Arrays.copyOf(bytes, LENGTH));
        return bytes.length > LENGTH ? null : new UUID(id.getLong(), id.getLong());
    }

    /**
     * The text that the bytes stand for.
     *
     * @param id the first eight bytes and the last.
     * @return the characters, or else the UUID; empty where all are zero.
     */
    public static String text(final UUID id) {
        final byte[] bytes = ByteBuffer.allocate(LENGTH)
            .putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()).array();
        int length = LENGTH;
        while (length > 0 && bytes[length - 1] == 0) {
            length--;
        }
        for (int i = 0; i < length; i++) {
            if (bytes[i] < FIRST || bytes[i] > LAST) {
                return id.toString();
            }
        }
        return new String(bytes, 0, length, StandardCharsets.US_ASCII);
    }

    /**
     * The text of the id that an event carries.
     *
     * @param id of the event, valid during the call.
     * @return what was given as text; a UUID's text where it was given as numbers or as a UUID.
     */
    public static String text(final ClientOrderIdDecoder id) {
        return text(uuid(id));
    }

    /**
     * The id that an event carries.
     *
     * @param id of the event, valid during the call.
     * @return its bytes.
     */
    public static UUID uuid(final ClientOrderIdDecoder id) {
        return new UUID(id.high(), id.low());
    }
}
