package io.everbook.exchange;

import io.everbook.logging.StallWatch;
import org.agrona.CloseHelper;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A thread for the application's code. Passing it a task takes no lock, so the application cannot delay the thread that
 * does so. After it is closed, a task runs on the calling thread. Thread safe.
 */
final class CallbackThread implements Executor, AutoCloseable {
    private static final long CLOSE_TIMEOUT_S = 5;

    private final ThreadPoolExecutor executor;
    private volatile Thread thread;

    CallbackThread(final String name) {
        executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedTransferQueue<>(), work -> {
            thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        }, (task, closed) -> task.run());
    }

    @Override
    public void execute(final Runnable task) {
        executor.execute(task);
    }

    /** Reports each task that blocks. */
    void watch(final Consumer<String> report) {
        executor.prestartCoreThread();
        StallWatch.start(thread,
            () -> executor.getActiveCount() == 0 ? System.nanoTime() : executor.getCompletedTaskCount(), report);
    }

    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Lets the queued tasks run, and waits for them unless one of them is the caller. */
    @Override
    public void close() {
        executor.shutdown();
        if (!isCurrent()) {
            CloseHelper.quietClose(() -> executor.awaitTermination(CLOSE_TIMEOUT_S, TimeUnit.SECONDS));
        }
    }
}
