package io.everbook.history.write;

/** The writer must read the database's position again and rebuild its state from there. */
public final class RestartException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RestartException(final String reason) {
        super(reason);
    }
}
