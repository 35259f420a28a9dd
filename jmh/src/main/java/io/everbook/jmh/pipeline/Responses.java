package io.everbook.jmh.pipeline;

import io.everbook.jmh.engine.Tally;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Collects what an exchange reports, on the thread that delivers its events. The sender may read it once
 * {@link #await} has returned for all commands sent. It is public for {@link OtherBuild}'s class loader.
 */
public final class Responses {
    private static final long SLEEP_NS = 1_000_000;

    private final Tally tally = new Tally();
    private final AtomicLong completed = new AtomicLong();
    private final long[] timesNs;

    /** Creates the collector, which records the completion times of the given number of commands. */
    Responses(final int timed) {
        timesNs = new long[timed];
    }

    /** {@return the trades and rejections} */
    public Tally tally() {
        return tally;
    }

    /** Records that all events of the oldest pending command have been delivered. */
    public void complete() {
        final long command = completed.getPlain();
        if (command < timesNs.length) {
            timesNs[(int) command] = System.nanoTime();
        }
        completed.setRelease(command + 1);
    }

    /** Sleeps until the given number of commands is complete. */
    void await(final long commands) {
        while (completed() < commands) {
            LockSupport.parkNanos(SLEEP_NS);
        }
    }

    long completed() {
        return completed.getAcquire();
    }

    long timeNs(final int command) {
        return timesNs[command];
    }
}
