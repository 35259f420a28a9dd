package io.everbook.testkit.bench.journal;

import org.HdrHistogram.Histogram;
import org.agrona.concurrent.Agent;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Runs an outcome store and records the age of each record at the end of the duty cycle that applied it, by which time
 * queries can see it. One thread runs the store, and any thread may read its position.
 */
final class TimedStore implements Agent {
    private static final int PRECISION = 3;

    private final Histogram lag = new Histogram(PRECISION);
    private final MeasuredStore store;
    private final AtomicLongArray appendedNs;
    private final long first;
    private volatile long reached;

    /**
     * Creates the agent. The store opens in the first duty cycle.
     *
     * @param store the store, which is closed with this agent.
     * @param appendedNs the {@link System#nanoTime} of each append, by sequence.
     * @param first sequence that is counted.
     */
    TimedStore(final MeasuredStore store, final AtomicLongArray appendedNs, final long first) {
        this.store = store;
        this.appendedNs = appendedNs;
        this.first = first;
    }

    @Override
    public int doWork() {
        final int work = store.turn();
        final long last = store.sequence();
        final long nowNs = System.nanoTime();
        for (long sequence = Math.max(first, reached + 1); sequence <= last; sequence++) {
            lag.recordValue(nowNs - appendedNs.getAcquire((int) sequence));
        }
        reached = last;
        return work;
    }

    /** The sequence up to which records are applied and counted. */
    long reached() {
        return reached;
    }

    /** Returns the lag of each measured record in nanoseconds. Call this after the store's thread has ended. */
    Histogram lag() {
        return lag;
    }

    @Override
    public void onClose() {
        store.close();
    }

    @Override
    public String roleName() {
        return "timed-store";
    }
}
