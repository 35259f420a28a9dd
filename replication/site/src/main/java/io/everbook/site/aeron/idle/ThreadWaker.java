package io.everbook.site.aeron.idle;

import org.agrona.concurrent.NanoClock;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Lets a site's threads sleep while they are idle and wakes them when another thread has work for them. An idle site
 * thus uses little CPU and still reacts promptly.
 *
 * <p>A command passes through each thread several times, and on a virtual machine a wake-up can cost as much as the
 * command. Each thread therefore wakes only the threads that its work affects. A thread that is not woken finds the
 * work after its maximum sleep. Thread safe.
 */
public final class ThreadWaker {
    public static final int DRIVER = 1;
    public static final int ARCHIVE = 2;
    public static final int CONSENSUS = 4;
    public static final int SERVICE = 8;
    /** The service's client of the driver, which learns of a new log. */
    public static final int CLIENT = 16;
    public static final int WATCH = 32;
    /** The thread that sends the commands of an application in this process. */
    public static final int APPLICATION = 256;
    public static final int OF_MEMBERS = ARCHIVE | CONSENSUS | SERVICE | CLIENT;
    public static final int ALL = DRIVER | OF_MEMBERS | WATCH | APPLICATION;
    /** These two threads are not on the command path, and only their own packets wake them. */
    public static final int REPLICATION = 64;
    public static final int DUTIES = 128;
    /** The threads that send heartbeats, and therefore have the shortest sleep. */
    private static final int IN_TIME = DRIVER | CONSENSUS;
    private static final int TIMEOUT = 3;
    private static final long HASTE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long HASTY_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long ELECTION_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final NanoClock clock;
    private final long longestNs;
    private volatile Sleeper[] sleepers = {};
    private volatile long hasteEndNs;
    private volatile long electionEndNs;

    /**
     * Creates the waker of a site.
     *
     * @param clock used to measure the load.
     * @param longestNs the maximum sleep of threads that send heartbeats. Timers and other processes wake no thread.
     */
    public ThreadWaker(final NanoClock clock, final long longestNs) {
        this.clock = clock;
        this.longestNs = longestNs;
        hasteEndNs = clock.nanoTime();
        electionEndNs = hasteEndNs;
    }

    /** Registers a thread's idle strategy for wake-ups and returns it. */
    public synchronized <T extends Sleeper> T add(final T sleeper) {
        final Sleeper[] more = Arrays.copyOf(sleepers, sleepers.length + 1);
        more[sleepers.length] = sleeper;
        sleepers = more;
        return sleeper;
    }

    /** Unregisters components that have ended. */
    public synchronized void remove(final int parts) {
        sleepers = Arrays.stream(sleepers).filter(sleeper -> (sleeper.part() & parts) == 0).toArray(Sleeper[]::new);
    }

    /** Wakes the given components, except the caller, once the caller's writes are visible to them. */
    public void ring(final Sleeper by, final int parts) {
        VarHandle.fullFence();
        for (final Sleeper sleeper : sleepers) {
            if (sleeper != by && (sleeper.part() & parts) != 0) {
                sleeper.onMessage();
            }
        }
    }

    /** Wakes the watch, and keeps its sleeps short for a moment: it has something to time by milliseconds. */
    public void hastenWatch() {
        hasteEndNs = clock.nanoTime() + HASTE_NS;
        ring(null, WATCH);
    }

    /**
     * Keeps the sleeps of the threads that take part in an election short for a moment. Many of its steps wait for a
     * reply from the driver or the archive, which wakes no thread.
     */
    public void hastenElection() {
        electionEndNs = clock.nanoTime() + HASTE_NS;
        ring(null, DRIVER | OF_MEMBERS);
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    /** How long that part sleeps at most. */
    public long longestNs(final int part) {
        if (part == WATCH && clock.nanoTime() - hasteEndNs < 0) {
            return Math.min(longestNs, HASTY_SLEEP_NS);
        }
        if ((part & (DRIVER | OF_MEMBERS)) != 0 && clock.nanoTime() - electionEndNs < 0) {
            return Math.min(longestNs, ELECTION_SLEEP_NS);
        }
        return (part & IN_TIME) != 0 ? longestNs : TIMEOUT * longestNs;
    }
}
