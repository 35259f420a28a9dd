package io.everbook.site;

import io.everbook.api.internal.Internal;

/**
 * Ends the process immediately, without running shutdown hooks. A site halts instead of continuing with a state that
 * may differ from its journal or its peers. Any thread of the site may call it.
 */
@FunctionalInterface
public interface Halt {
    /** The production implementation, which calls {@link Runtime#halt}. */
    Halt PROCESS = status -> Runtime.getRuntime().halt(status);

    /**
     * Ends the process; if it returns instead, the site closes itself.
     *
     * @param status the exit status.
     */
    void halt(int status);

    /**
     * Ends the process like {@link #halt(int)}, and also receives the cause.
     *
     * @param status for the process.
     * @param cause the fatal error.
     * @hidden
     */
    @Internal
    default void halt(final int status, final Throwable cause) {
        halt(status);
    }
}
