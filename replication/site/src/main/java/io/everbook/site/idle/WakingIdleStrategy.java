package io.everbook.site.idle;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.locks.LockSupport;

/**
 * The idling of who waits for the media driver or the archive to do what they were told. They may be asleep, and a
 * message that stays in memory wakes nobody: each step of an election, and each client that a new leader answers,
 * would wait for the end of their sleep. It naps instead of yielding: on Linux 6.18 a thread that yields again and
 * again kept a processor from others for up to two seconds. The naps grow: where the answer is late, the processors
 * are short, and each look takes from them. Safe for several threads, which may cut each other's naps short.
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
        driver.hear();
        archive.hear();
        LockSupport.parkNanos(napNs);
        napNs = Math.min(napNs + napNs / 2, LONGEST_NAP_NS);
    }

    @Override
    public void reset() {
        napNs = NAP_NS;
    }
}
