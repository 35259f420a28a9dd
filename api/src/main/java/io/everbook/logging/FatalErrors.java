package io.everbook.logging;

import io.everbook.api.FatalErrorHandler;

/** Delivers fatal errors to an application's handler. This class is thread safe. */
public final class FatalErrors {
    private FatalErrors() {
    }

    /**
     * Calls a handler on a new thread, which holds no lock of the failed component and keeps the JVM alive.
     *
     * @param handler the application's.
     * @param cause   the failure.
     */
    public static void deliver(final FatalErrorHandler handler, final Throwable cause) {
        if (handler == FatalErrorHandler.HALT || handler == FatalErrorHandler.KEEP_RUNNING) {
            // These must work even if no thread can be started any more.
            handler.onFatalError(cause);
            return;
        }
        final Thread thread = new Thread(() -> handler.onFatalError(cause), "everbook-fatal-error");
        thread.setDaemon(false);
        thread.setUncaughtExceptionHandler(
            (failed, ex) -> Log.of(FatalErrors.class).log(System.Logger.Level.ERROR, "the fatal error handler threw an"
                + " exception",
                ex));
        thread.start();
    }
}
