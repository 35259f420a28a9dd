package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Maps a customer's client order id, called the order's name in the gateway, to the engine's 128-bit id. Short names
 * and UUIDs are encoded by {@link ClientOrderId}, so that Java clients can read them. Any other name becomes a digest,
 * and its text is stored in the memo. This class is stateless.
 */
public final class ClientIds {
    /** The description of a valid name, for error messages. */
    public static final String FORM = "1 to 36 printable ASCII characters";

    private static final int LENGTH_MAX = 36;
    private static final int SHORT = 16;
    private static final Pattern OF_UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private ClientIds() {
    }

    /** Whether a text may name an order. */
    public static boolean isName(final String text) {
        return !text.isEmpty() && text.length() <= LENGTH_MAX && Memo.printable(text).equals(text);
    }

    /** {@return the id of a name} */
    public static UUID of(final String name) {
        if (name.length() <= SHORT) {
            final ByteBuffer bytes = ByteBuffer.wrap(Arrays.copyOf(name.getBytes(US_ASCII), SHORT));
            return new UUID(bytes.getLong(), bytes.getLong());
        }
        final boolean isUuid = name.length() == LENGTH_MAX && OF_UUID.matcher(name).matches()
            && ClientOrderId.text(UUID.fromString(name)).equals(name);
        return isUuid ? UUID.fromString(name) : UUID.nameUUIDFromBytes(name.getBytes(US_ASCII));
    }
}
