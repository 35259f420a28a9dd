package io.everbook.testkit.process;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.SystemCommand;

/**
 * A failure of the test rig, such as a disk image or the packet relay. It proves nothing about the exchange, so it
 * ends a run with the verdict UNKNOWN.
 */
public final class RigException extends EverbookException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message what failed.
     */
    public RigException(final String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message what failed.
     * @param cause the underlying failure.
     */
    public RigException(final String message, final Throwable cause) {
        super(message, cause);
    }

    /**
     * {@return whether the rig caused a failure, which includes every system program that it runs, such as mount}
     *
     * @param failure the exception that ended a run.
     */
    public static boolean caused(final Throwable failure) {
        return failure != null && (failure instanceof RigException || failure instanceof SystemCommand.Failure
            || caused(failure.getCause()));
    }

    /**
     * {@return the violation to record for an aborted run}
     *
     * @param failure the exception that ended the run, which is thrown again if the rig caused it.
     */
    public static String violation(final RuntimeException failure) {
        if (caused(failure)) {
            throw failure;
        }
        return "the run was aborted: " + failure;
    }
}
