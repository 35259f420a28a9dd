package io.everbook.history.sql;

import org.agrona.LangUtil;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs one task at a time for an owning thread, which gets a task's failure from every later call. */
final class Background {
    private final ExecutorService executor = Executors.newSingleThreadExecutor(this::newThread);
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private volatile Thread thread;

    private Thread newThread(final Runnable work) {
        thread = new Thread(work, "history-commit");
        thread.setDaemon(true);
        return thread;
    }

    void start(final Runnable task) {
        await();
        running = CompletableFuture.runAsync(task, executor);
    }

    boolean isBusy() {
        if (!running.isDone()) {
            return true;
        }
        await();
        return false;
    }

    /** Waits for the task, unless the task itself is the caller. */
    void await() {
        try {
            if (Thread.currentThread() != thread) {
                running.join();
            }
        } catch (final CompletionException ex) {
            LangUtil.rethrowUnchecked(ex.getCause());
        }
    }

    void stop() {
        executor.shutdown();
        running.exceptionally(reported -> null).join();
    }
}
