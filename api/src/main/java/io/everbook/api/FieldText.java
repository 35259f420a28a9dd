package io.everbook.api;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Validates text for fixed-length message fields, so that it is never truncated or garbled. This class is stateless.
 */
final class FieldText {
    private FieldText() {
    }

    static String ascii(final String what, final String text, final int length) {
        if (text.length() > length || !text.chars().allMatch(code -> code >= ' ' && code <= '~')) {
            throw new EverbookException(what + " must have at most " + length + " characters, all printable ASCII");
        }
        return text;
    }

    /** Encodes the text as UTF-8 and pads it with zeros to the field's length. */
    static byte[] utf8(final String what, final String text, final int length) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > length) {
            throw new EverbookException(what + " must have at most " + length + " bytes of UTF-8, but has "
                + bytes.length);
        }
        return Arrays.copyOf(bytes, length);
    }
}
