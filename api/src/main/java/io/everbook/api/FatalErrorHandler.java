package io.everbook.api;

/**
 * Decides what happens to the application when a running exchange, site or gateway cannot continue. The failed
 * component has stopped taking commands, whatever the handler does. A failure during the start is thrown instead.
 *
 * <p>The handler is called at most once for each component, on a new thread. It may block, close the component, start
 * another, or call {@link System#exit(int)}.
 */
@FunctionalInterface
public interface FatalErrorHandler {
    /** Halts the JVM with status 1 and runs no shutdown hooks. The default of a site. */
    FatalErrorHandler HALT = cause -> Runtime.getRuntime().halt(1);

    /** Leaves the JVM running. The default of an embedded exchange and of a gateway. */
    FatalErrorHandler KEEP_RUNNING = cause -> { };

    /**
     * Handles the failure, which has already been logged.
     *
     * @param cause the first failure.
     */
    void onFatalError(Throwable cause);
}
