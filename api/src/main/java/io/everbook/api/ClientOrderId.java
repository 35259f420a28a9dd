package io.everbook.api;

import io.everbook.protocol.ClientOrderIdDecoder;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/**
 * Converts between the 16 bytes of a client order id and its text. The text is either up to 16 ASCII characters, such
 * as {@code web-20261}, or a UUID. Events return the id unchanged; read it with {@link #text(ClientOrderIdDecoder)} or
 * {@link #uuid(ClientOrderIdDecoder)}. This class is thread safe.
 */
public final class ClientOrderId {
    private static final int LENGTH = 16;
    private static final int UUID_TEXT_LENGTH = 36;
    private static final char FIRST = ' ';
    private static final char LAST = '~';

    private ClientOrderId() {
    }

    /**
     * Converts text to a client order id.
     *
     * @param text up to 16 characters from space to tilde, or a UUID in the format of {@link UUID#toString()}; an empty
     *     string means no id.
     * @return the 16 bytes as a UUID.
     * @throws IllegalArgumentException if the text has neither form.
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
     * Converts a client order id to text.
     *
     * @param id the 16 bytes as a UUID.
     * @return the characters if the id consists of characters, otherwise the UUID's text; empty if all bytes are zero.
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
     * Reads an event's client order id as text.
     *
     * @param id the event's field.
     * @return the original text, or a UUID's text if the id was given as numbers or as a UUID.
     */
    public static String text(final ClientOrderIdDecoder id) {
        return text(uuid(id));
    }

    /**
     * Reads an event's client order id as a UUID.
     *
     * @param id the event's field.
     * @return a copy of the 16 bytes.
     */
    public static UUID uuid(final ClientOrderIdDecoder id) {
        return new UUID(id.high(), id.low());
    }
}
