package io.everbook.api;

/**
 * The unchecked exception for failures in Everbook. The message describes the failure, its location (file, offset or
 * sequence) and the action to take. {@link #category()} indicates whether the component can continue.
 */
public class EverbookException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Category category;

    /** The severity of a failure. */
    public enum Category {
        /** The exchange, site or journal cannot continue until an operator intervenes. */
        FATAL,
        /** The requested operation failed, but the component continues to work. */
        ERROR,
        /** The operation had no effect, and may succeed if it is retried later. */
        WARN
    }

    /**
     * Creates an exception of category {@link Category#ERROR}.
     *
     * @param message what happened, where, and what to do.
     */
    public EverbookException(final String message) {
        this(Category.ERROR, message);
    }

    /**
     * Creates an exception of category {@link Category#ERROR} with a cause.
     *
     * @param message what happened, where, and what to do.
     * @param cause the underlying failure.
     */
    public EverbookException(final String message, final Throwable cause) {
        this(Category.ERROR, message, cause);
    }

    /**
     * Creates an exception of the given category.
     *
     * @param category the severity.
     * @param message what happened, where, and what to do.
     */
    public EverbookException(final Category category, final String message) {
        super(message);
        this.category = category;
    }

    /**
     * Creates an exception of the given category with a cause.
     *
     * @param category the severity.
     * @param message what happened, where, and what to do.
     * @param cause the underlying failure.
     */
    public EverbookException(final Category category, final String message, final Throwable cause) {
        super(message, cause);
        this.category = category;
    }

    /** {@return the severity of the failure, which is never null} */
    public final Category category() {
        return category;
    }
}
