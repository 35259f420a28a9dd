package io.everbook.logging;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports a thread of Everbook that the application's code blocks, whatever it waits for. The checks run on the JDK's
 * timer thread, and end with the watched thread.
 */
public final class StallWatch {
    private static final long INTERVAL_S = 5;

    private final Thread thread;
    private final LongSupplier progress;
    private final Consumer<String> report;

    private StallWatch(final Thread thread, final LongSupplier progress, final Consumer<String> report) {
        this.thread = thread;
        this.progress = progress;
        this.report = report;
    }

    /**
     * Starts watching a thread.
     *
     * @param progress returns a value that changes unless the thread is blocked.
     * @param report receives one message for each stall, with the thread's stack.
     */
    public static void start(final Thread thread, final LongSupplier progress, final Consumer<String> report) {
        new StallWatch(thread, progress, report).check(-1, false);
    }

    private void check(final long earlier, final boolean wasStalled) {
        if (!thread.isAlive()) {
            return;
        }
        final long now = progress.getAsLong();
        if (now == earlier && !wasStalled) {
            final String message = "thread " + thread.getName() + " has been blocked for " + INTERVAL_S + " s, and"
                + " completes no future meanwhile; a listener or a dependent action must not wait"
                + Stream.of(thread.getStackTrace()).map(frame -> "\n\tat " + frame).collect(Collectors.joining());
            // The receiver is the application's code too, and must not hold up the JDK's timer.
            new Thread(() -> report.accept(message), "everbook-stall").start();
        }
        CompletableFuture.delayedExecutor(INTERVAL_S, TimeUnit.SECONDS, Runnable::run)
            .execute(() -> check(now, now == earlier));
    }
}
