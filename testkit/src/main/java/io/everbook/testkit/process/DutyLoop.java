package io.everbook.testkit.process;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntSupplier;

/**
 * A thread that repeats a duty cycle and runs tasks from other threads between cycles, so that each task sees a
 * consistent state.
 */
public final class DutyLoop implements AutoCloseable {
    private static final long JOIN_MS = 10_000;
    private final IdleStrategy idle = new BackoffIdleStrategy(0, 0, 100_000, 400_000);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final IntSupplier duty;
    private final Runnable atEnd;
    private final Thread thread;
    private volatile boolean running = true;
    private volatile Throwable failure;

    /**
     * Prepares the thread.
     *
     * @param duty the duty cycle, which returns the amount of work done.
     * @param atEnd called at last, on the thread, whatever ended it.
     */
    public DutyLoop(final String name, final IntSupplier duty, final Runnable atEnd) {
        this.duty = duty;
        this.atEnd = atEnd;
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /**
     * Runs a task between two duty cycles and waits for its result. On the loop's own thread it runs immediately.
     *
     * @param <T> the result type.
     */
    public <T> T call(final Callable<T> task) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        if (Thread.currentThread() == thread) {
            complete(result, task);
            return result.join();
        }
        tasks.add(() -> complete(result, task));
        while (!result.isDone()) {
            if (!thread.isAlive()) {
                throw new IllegalStateException("the thread " + thread.getName() + " ended", failure);
            }
            Waiting.pause();
        }
        return result.join();
    }

    /**
     * Runs a task as {@link #call} does.
     *
     * @param task the task to run on the loop's thread.
     */
    public void perform(final Runnable task) {
        call(() -> {
            task.run();
            return null;
        });
    }

    /**
     * Whether the thread runs.
     *
     * @return true until it has ended.
     */
    public boolean isAlive() {
        return thread.isAlive();
    }

    /** {@return the exception that ended the thread, or null} */
    public Throwable failure() {
        return failure;
    }

    /** Ends the thread and waits for its end. */
    @Override
    public void close() {
        running = false;
        try {
            thread.join(JOIN_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (running) {
                idle.idle(runTasks() + duty.getAsInt());
            }
        } catch (final Throwable e) {
            failure = e;
        } finally {
            atEnd.run();
        }
    }

    private int runTasks() {
        int work = 0;
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            work++;
        }
        return work;
    }

    private static <T> void complete(final CompletableFuture<T> result, final Callable<T> task) {
        try {
            result.complete(task.call());
        } catch (final Throwable e) {
            result.completeExceptionally(e);
        }
    }
}
