package io.everbook.site.generation;

import io.everbook.api.Explain;
import io.everbook.protocol.ExplainEncoder;
import io.everbook.site.validation.PlainText;

import java.util.Arrays;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Who asked for something, and why, as the log holds it.
 *
 * @param person the name of a key; empty: whoever has the sites' secret.
 * @param reason one line.
 */
public record Attribution(String person, String reason) {
    /** Of what a site does by itself. */
    public static final Attribution NONE = new Attribution("", "");

    /** Refuses a reason that the log would cut. */
    public Attribution {
        reason = PlainText.of(reason).strip();
        new Explain().text(reason);
    }

    byte[] text() {
        return Arrays.copyOf(reason.getBytes(UTF_8), ExplainEncoder.textLength());
    }
}
