package io.everbook.cli.backup;

import io.everbook.api.EverbookException;

/** Reports that a request to a target has failed. What the target held before is still there. */
final class TargetException extends EverbookException {
    private static final long serialVersionUID = 1L;

    TargetException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
