package io.everbook.site;

import io.everbook.api.internal.Internal;

/**
 * Ends the process on the spot, without hooks or handlers: what a site does rather than go on with a state that its
 * journal or its peers may not share.
 */
@FunctionalInterface
public interface Halt {
    /** The one of a running site. */
    Halt PROCESS = status -> Runtime.getRuntime().halt(status);

    /**
     * Ends the process; if it returns instead, the site closes itself.
     *
     * @param status for the process to end with.
     */
    void halt(int status);

    /**
     * The same, with the reason.
     *
     * @param status for the process.
     * @param cause  the fatal error.
     */
    @Internal
    default void halt(final int status, final Throwable cause) {
        halt(status);
    }
}
