package io.everbook.embedded;

import io.everbook.logging.FatalErrors;
import io.everbook.logging.Log;

/**
 * Reports an exchange's first fatal error as the failing call returns. It is used on the thread of that call.
 */
final class FailureReporter {
    private final EmbeddedConfig config;
    private final EntryGuard guard;
    private boolean isReported;

    FailureReporter(final EmbeddedConfig config, final EntryGuard guard) {
        this.config = config;
        this.guard = guard;
    }

    /** Leaves the guard first, so that the handler can close the exchange. The failure is null if there is none. */
    void leave(final Throwable failure) {
        if (failure == null || isReported) {
            guard.leave();
        } else {
            isReported = true;
            guard.leave();
            report(failure);
        }
    }

    private void report(final Throwable failure) {
        try {
            Log.of(EmbeddedExchange.class).fatal("the exchange in " + config.directory() + " has stopped: " + failure);
        } finally {
            FatalErrors.deliver(config.fatalErrorHandler(), failure);
        }
    }
}
