package io.everbook.site.aeron.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.locks.LockSupport;

/**
 * The idle strategy of a thread that waits for the media driver or the archive. It wakes both before it parks, because
 * a command in shared memory does not wake them, and each step of an election would wait for their sleep to end.
 *
 * <p>It parks instead of yielding, because on Linux 6.18 a thread that yields repeatedly can starve other threads. The
 * park time grows, since a late response suggests a shortage of CPU. Thread safe, although threads may shorten each
 * other's park times.
 */
public final class WakingIdleStrategy implements IdleStrategy {
    private static final long NAP_NS = 20_000;
    private static final long LONGEST_NAP_NS = 500_000;

    private final Sleeper driver;
    private final Sleeper archive;
    private volatile long napNs = NAP_NS;

    /** Creates a strategy that wakes these two threads before it parks. */
    public WakingIdleStrategy(final Sleeper driver, final Sleeper archive) {
        this.driver = driver;
        this.archive = archive;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount <= 0) {
            idle();
        } else {
            reset();
        }
    }

    @Override
    public void idle() {
        driver.onMessage();
        archive.onMessage();
        LockSupport.parkNanos(napNs);
        napNs = Math.min(napNs + napNs / 2, LONGEST_NAP_NS);
    }

    @Override
    public void reset() {
        napNs = NAP_NS;
    }
}
