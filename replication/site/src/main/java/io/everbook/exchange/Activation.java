package io.everbook.exchange;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.GuardedFuture;
import io.everbook.logging.Log;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Runs the application's actions for a change of role, in order and on a thread of their own, because they may wait for
 * the exchange. Thread safe.
 */
final class Activation {
    private static final Log LOGGER = Log.of(Exchange.class);

    private final CallbackThread thread = new CallbackThread("everbook-role");
    private final Runnable onActive;
    private final Runnable onPassive;
    /** Is replaced when the instance becomes passive. */
    private CompletableFuture<Void> ready = new CompletableFuture<>();
    private boolean isActive;
    private boolean hasEnded;

    Activation(final Runnable onActive, final Runnable onPassive) {
        this.onActive = onActive;
        this.onPassive = onPassive;
    }

    synchronized void onRole(final boolean becomesActive) {
        if (hasEnded || isActive == becomesActive) {
            return;
        }
        isActive = becomesActive;
        if (becomesActive) {
            final CompletableFuture<Void> awaited = ready;
            thread.execute(() -> run("onActive", onActive, awaited));
        } else {
            ready = new CompletableFuture<>();
            thread.execute(() -> run("onPassive", onPassive, new CompletableFuture<>()));
        }
    }

    /** Whether the instance is active, and its action for that has ended. */
    synchronized boolean isReady() {
        return isActive && ready.isDone();
    }

    /** Returns a future for which neither this thread nor the one that completes the exchange's futures can wait. */
    synchronized CompletableFuture<Void> whenActive(final BooleanSupplier isExchangeThread) {
        final CompletableFuture<Void> future =
            new GuardedFuture<>(() -> thread.isCurrent() || isExchangeThread.getAsBoolean());
        ready.whenComplete((done, failure) -> {
            if (failure == null) {
                future.complete(null);
            } else {
                future.completeExceptionally(failure);
            }
        });
        return future;
    }

    /** Lets the last action run, and fails the futures that wait for an activation. */
    void end(final Throwable reason) {
        final CompletableFuture<Void> never;
        synchronized (this) {
            onRole(false);
            hasEnded = true;
            never = ready;
        }
        never.completeExceptionally(reason);
        thread.close();
    }

    private static void run(final String name, final Runnable action, final CompletableFuture<Void> done) {
        try {
            action.run();
            done.complete(null);
        } catch (final Throwable ex) {
            LOGGER.log(System.Logger.Level.ERROR, "the application's action " + name + " threw an exception", ex);
            done.completeExceptionally(new EverbookException(name + " threw " + ex, ex));
        }
    }
}
