package io.everbook.site.generation;

import io.everbook.api.Explain;
import io.everbook.protocol.ExplainEncoder;
import io.everbook.site.aeron.validation.PlainText;

import java.util.Arrays;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The requester and the reason of an admin request, as recorded in the log.
 *
 * @param person the name of the requester's key, or empty if only the cluster secret was used.
 * @param reason one line.
 */
public record Attribution(String person, String reason) {
    /** The attribution of a site's own actions. */
    public static final Attribution NONE = new Attribution("", "");

    /** Refuses a reason that is too long for the log. */
    public Attribution {
        reason = PlainText.of(reason).strip();
        new Explain().text(reason);
    }

    byte[] text() {
        return Arrays.copyOf(reason.getBytes(UTF_8), ExplainEncoder.textLength());
    }
}
