package io.everbook.api;

/**
 * Thrown when the outcome of a command is unknown: it may have been decided, or may still be. To learn the outcome of a
 * new order, submit it again with the same client order id once the exchange is reachable. It then either enters the
 * book, or is rejected with DUPLICATE_CLIENT_ORDER_ID and the id of the first order (ID-3).
 *
 * @see NotTakenException
 */
public final class InDoubtException extends EverbookException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message why the outcome is unknown.
     * @param cause the failure, or null if there is none.
     */
    public InDoubtException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
