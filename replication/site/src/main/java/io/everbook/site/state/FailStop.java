package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.site.Halt;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;

/**
 * Stops a site at its first fatal error. Normally the owner's {@link Halt} ends the process. If it returns, the
 * failing thread is unwound and the failure is published, so that the site can be closed. Thread safe.
 */
public final class FailStop implements Halt {
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Set<PartThread> unwound = ConcurrentHashMap.newKeySet();
    private final Thread launcher = Thread.currentThread();
    private final Halt owner;
    private volatile Thread closer;

    /** Call it on the thread that launches the site. */
    public FailStop(final Halt owner) {
        this.owner = owner;
    }

    @Override
    public void halt(final int status) {
        halt(status, new EverbookException(EverbookException.Category.FATAL, "the site halts with status " + status));
    }

    @Override
    public void halt(final int status, final Throwable cause) {
        if (Thread.currentThread() instanceof PartThread part && (hasFailed() || !isClosing())) {
            unwound.add(part);
        }
        report(status, cause instanceof FatalSiteError ? cause.getCause() : cause);
        if (hasFailed() && Thread.currentThread() != closer) {
            if (Thread.currentThread() != launcher) {
                Thread.currentThread().setUncaughtExceptionHandler((thread, alreadyLogged) -> { });
            }
            throw new FatalSiteError(failure.join());
        }
    }

    /** Like {@link #halt(int, Throwable)}, but leaves the calling thread running. */
    public void report(final int status, final Throwable cause) {
        if (!isClosing() && !hasFailed()) {
            try {
                owner.halt(status);
            } finally {
                failure.complete(cause);
            }
        }
    }

    /** Unwinds the calling thread if another thread has failed. */
    public void check() {
        if (hasFailed()) {
            throw new FatalSiteError(failure.join());
        }
    }

    /** Completes with the first fatal error. */
    public CompletionStage<Throwable> failure() {
        return failure;
    }

    /** Whether a fatal error has occurred. */
    public boolean hasFailed() {
        return failure.isDone();
    }

    /** The calling thread closes the site. From now on a new error is not fatal. */
    public void beginClosing() {
        closer = Thread.currentThread();
    }

    /** Closes the agents of the unwound threads that the selected factories have made. For the closing thread. */
    public void closeAbortedAgents(final Predicate<ThreadFactory> factories) {
        for (final PartThread part : unwound) {
            if (factories.test(part.factory()) && unwound.remove(part)) {
                part.closeAbortedAgent();
            }
        }
    }

    /** Whether the site is being closed, or is closed. */
    public boolean isClosing() {
        return closer != null;
    }
}
