package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;
import io.everbook.embedded.StopPoint;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the lag of an outcome store at a steady command rate, from just before a record is appended until the store
 * has applied it. The exchange runs on the calling thread. The store has its own thread, which idles as a site's
 * readers do. The files are deleted afterwards.
 */
final class StoreLag implements AutoCloseable {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long IDLE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long REACH_MS = 60_000;
    /** An upper bound for the number of commands before the block. */
    private static final int BEGINNING = 1_024;
    /** The unmeasured warm-up time. */
    private static final int FIRST_SECONDS = 1;

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Path directory;
    private final int rate;
    private final int seconds;
    private final AtomicLongArray appendedNs;

    /**
     * Prepares the measurement.
     *
     * @param root a directory on the disk to measure.
     * @param rate commands per second.
     * @param seconds the measured duration.
     */
    StoreLag(final Path root, final int rate, final int seconds) {
        this.rate = rate;
        this.seconds = seconds;
        directory = root.resolve("lag");
        appendedNs =
            new AtomicLongArray(Math.addExact(BEGINNING, Math.multiplyExact(rate, FIRST_SECONDS + seconds)));
    }

    /**
     * Runs the exchange and the store.
     *
     * @return the lag, and how long the exchange took for its commands.
     */
    Timed measure() {
        final Path journal = directory.resolve("journal");
        try (JournaledScript exchange = new JournaledScript(journal, this::reached)) {
            final long first = exchange.sequence() + (long) rate * FIRST_SECONDS + 1;
            final TimedStore store =
                new TimedStore(new MeasuredStore(directory.resolve("store"), journal), appendedNs, first);
            final long tookNs = playBeside(store, exchange);
            return new Timed(store.lag(), tookNs);
        }
    }

    private void reached(final StopPoint point, final long sequence) {
        if (point == StopPoint.BEFORE_APPEND) {
            appendedNs.setRelease((int) sequence, System.nanoTime());
        }
    }

    private long playBeside(final TimedStore store, final JournaledScript exchange) {
        try (AgentRunner runner = new AgentRunner(new BackoffIdleStrategy(10, 5, 1_000, IDLE_MAX_NS),
            error -> failure.compareAndSet(null, error), null, store)) {
            AgentRunner.startOnThread(runner);
            await(store, exchange.sequence());
            play(exchange, FIRST_SECONDS);
            final long tookNs = play(exchange, seconds);
            await(store, exchange.sequence());
            return tookNs;
        }
    }

    private void await(final TimedStore store, final long sequence) {
        Waiting.until(() -> failure.get() != null || store.reached() >= sequence, REACH_MS,
            () -> "the outcome store to reach sequence " + sequence + ", it is at " + store.reached());
        if (failure.get() != null) {
            throw new EverbookException(failure.get().getMessage(), failure.get());
        }
    }

    private long play(final JournaledScript exchange, final int forSeconds) {
        final long startNs = System.nanoTime();
        for (long i = 0; i < (long) rate * forSeconds; i++) {
            restUntil(startNs + i * SECOND_NS / rate);
            exchange.play(1);
        }
        return System.nanoTime() - startNs;
    }

    private static void restUntil(final long dueNs) {
        for (long left = dueNs - System.nanoTime(); left > 0; left = dueNs - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Override
    public void close() {
        Workspace.remove(directory);
    }
}
