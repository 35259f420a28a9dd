package io.everbook.site.lifecycle;

import io.everbook.site.access.CredentialVerifier;
import org.agrona.LangUtil;

import java.util.concurrent.CompletableFuture;

/**
 * Starts or closes two components concurrently to shorten an outage. Each spends most of its time waiting for the media
 * driver or the disk. Stateless.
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
