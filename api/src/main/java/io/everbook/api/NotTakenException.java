package io.everbook.api;

/**
 * Thrown when a command could not be submitted. The command is not in the journal and never will be, so it is safe to
 * submit it again.
 */
public final class NotTakenException extends EverbookException {
    private static final long serialVersionUID = 1L;

    private final long code;

    /**
     * Creates the exception.
     *
     * @param code one of the negative constants of {@link TradingSession}.
     * @param message the cause and the action to take.
     */
    public NotTakenException(final long code, final String message) {
        super(Category.WARN, message);
        this.code = code;
    }

    /**
     * Returns the reason why the command was not submitted.
     *
     * @return a constant such as {@link TradingSession#BACK_PRESSURED} if the command queue is full,
     *     {@link TradingSession#NO_SPACE} or {@link TradingSession#CLOSED}.
     */
    public long code() {
        return code;
    }
}
