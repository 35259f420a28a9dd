package io.everbook.api.internal;

import io.everbook.api.EverbookException;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A future that refuses to block the thread that has to complete it, because that wait could never end. On that thread,
 * {@code get} and {@code join} throw an {@link EverbookException} while the future is incomplete. Futures that are
 * derived from it do the same, but those of the static {@code allOf} and {@code anyOf} do not.
 *
 * @param <T> the type of the result.
 */
public final class GuardedFuture<T> extends CompletableFuture<T> {
    private final BooleanSupplier isCompletingThread;

    /**
     * Creates an incomplete future.
     *
     * @param isCompletingThread returns whether the calling thread is the one that completes the future.
     */
    public GuardedFuture(final BooleanSupplier isCompletingThread) {
        this.isCompletingThread = isCompletingThread;
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        requireMayWait();
        return super.get();
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
        if (timeout > 0) {
            requireMayWait();
        }
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        requireMayWait();
        return super.join();
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new GuardedFuture<>(isCompletingThread);
    }

    private void requireMayWait() {
        if (!isDone() && isCompletingThread.getAsBoolean()) {
            throw new EverbookException("thread " + Thread.currentThread().getName() + " cannot wait for this future,"
                + " because it is the exchange's thread, which completes it; in a listener or a dependent action, use"
                + " thenAccept or thenCompose instead of get or join");
        }
    }
}
