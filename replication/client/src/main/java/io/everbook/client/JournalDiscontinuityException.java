package io.everbook.client;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;

/**
 * Thrown when the sites' journal does not continue the records that were read, because a promotion lost some of them or
 * the next records were deleted. The reader must restart from a state that matches the journal.
 *
 * @hidden
 */
@Internal
public final class JournalDiscontinuityException extends EverbookException {
    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param message names the sequence and the cause.
     */
    public JournalDiscontinuityException(final String message) {
        super(message);
    }
}
