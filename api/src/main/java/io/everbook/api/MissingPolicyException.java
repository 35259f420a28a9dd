package io.everbook.api;

/**
 * Thrown when this process cannot load a policy that it needs. The stored data is not damaged.
 */
public final class MissingPolicyException extends EverbookException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message names the policy and the remedy.
     * @param cause   why a provider failed, or null.
     */
    public MissingPolicyException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
