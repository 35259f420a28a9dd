package io.everbook.cli.backup;

import io.everbook.api.EverbookException;

/** Reports that a target belongs to another exchange or needs another key, which no retry can change. */
final class ForeignTargetException extends EverbookException {
    private static final long serialVersionUID = 1L;

    ForeignTargetException(final String message) {
        super(Category.FATAL, message);
    }
}
