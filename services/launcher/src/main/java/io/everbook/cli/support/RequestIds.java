package io.everbook.cli.support;

import io.everbook.api.ClientOrderId;

import java.util.UUID;
import java.util.regex.Pattern;

/** Formats the id of a transfer for reports, so that an operator finds the text that was passed as {@code --id}. */
public final class RequestIds {
    /** Customers choose ids too, so no separator or quote may reach a report. */
    private static final Pattern PLAIN = Pattern.compile("[\\w.:/#-]+");

    private RequestIds() {
    }

    /** {@return the id as text if it is plain, and otherwise as a UUID} */
    public static String text(final UUID id) {
        final String text = ClientOrderId.text(id);
        return PLAIN.matcher(text).matches() ? text : id.toString();
    }
}
