package io.everbook.client;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;

/**
 * The sites' journal does not continue the records that were read: a promotion lost some of them, or the next records
 * were deleted. The reader must start again from a state that fits the journal.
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
