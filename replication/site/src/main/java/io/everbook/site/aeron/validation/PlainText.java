package io.everbook.site.aeron.validation;

import io.everbook.logging.LogFormat;

/**
 * Escapes untrusted text for logs and terminals. Characters that could start a new line, move the cursor or change the
 * writing direction are replaced with Unicode escapes. Stateless.
 */
public final class PlainText {
    private PlainText() {
    }

    /**
     * Escapes a text.
     *
     * @param text from anywhere; null is "null".
     * @return a single line; the same text if nothing needs escaping.
     */
    public static String of(final Object text) {
        return LogFormat.escape(String.valueOf(text));
    }
}
