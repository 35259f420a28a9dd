package io.everbook.venue;

import io.everbook.api.EverbookException;

/** Reports the errors in a venue file. Each line of the message has the form {@code FILE:LINE: cause}. */
public final class VenueFileException extends EverbookException {
    private static final long serialVersionUID = 1L;

    VenueFileException(final String message) {
        super(message);
    }
}
