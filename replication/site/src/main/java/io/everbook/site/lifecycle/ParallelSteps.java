package io.everbook.site.lifecycle;

import io.everbook.site.access.CredentialVerifier;
import org.agrona.LangUtil;

import java.util.concurrent.CompletableFuture;

/**
 * Starts or closes two of a member's parts at once. Each asks the media driver dozens of times, and waits for it or for
 * the disk most of the time, while clients wait for both.
 */
final class ParallelSteps {
    private ParallelSteps() {
    }

    /** Returns or throws only when both are over, so that the caller can close whatever has started. */
    static void run(final Runnable here, final Runnable beside) {
        final CompletableFuture<Throwable> failure =
            CompletableFuture.runAsync(beside, CredentialVerifier.thread("beside"))
            .handle((done, ex) -> ex == null ? null : ex.getCause());
        try {
            here.run();
        } finally {
            failure.join();
        }
        if (failure.join() != null) {
            LangUtil.rethrowUnchecked(failure.join());
        }
    }
}
