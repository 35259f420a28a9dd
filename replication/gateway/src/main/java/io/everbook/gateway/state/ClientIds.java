package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The 128 bits by which the engine knows a customer's name of an order. Short names and UUIDs are those of
 * {@link ClientOrderId}, so that Java clients read them; any other is a digest, and its text stands in the memo.
 */
public final class ClientIds {
    /** What a name must be, in words. */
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
