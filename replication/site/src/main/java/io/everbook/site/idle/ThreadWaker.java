package io.everbook.site.idle;

import org.agrona.concurrent.NanoClock;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Lets the threads of a site sleep while they find nothing to do, and wakes them when another has work for them. So a
 * site at rest costs next to nothing, and nobody sleeps through its turn.
 *
 * <p>A command passes each thread several times, and on a virtual machine a thread that is woken costs as much as the
 * command itself. So whoever did something says whom it concerns. Who is forgotten finds it after its longest sleep.
 *
 * <p>Threads are added by any thread.
 */
public final class ThreadWaker {
    public static final int DRIVER = 1;
    public static final int ARCHIVE = 2;
    public static final int CONSENSUS = 4;
    public static final int SERVICE = 8;
    /** The service's client of the driver, which learns of a new log. */
    public static final int CLIENT = 16;
    public static final int WATCH = 32;
    public static final int OF_MEMBERS = ARCHIVE | CONSENSUS | SERVICE | CLIENT;
    public static final int ALL = DRIVER | OF_MEMBERS | WATCH;
    /** These two are beside the way of a command, and woken by their own packets alone. */
    public static final int COURIER = 64;
    public static final int DUTIES = 128;
    /** Those that send heartbeats; to the others time matters less. */
    private static final int IN_TIME = DRIVER | CONSENSUS;
    private static final int PATIENCE = 3;
    private static final long HASTE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long HASTY_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final NanoClock clock;
    private final long longestNs;
    private volatile Sleeper[] sleepers = {};
    private volatile long hasteEndNs;

    /**
     * Creates the alarm of a site.
     *
     * @param clock     to tell by how much there is to do.
     * @param longestNs that whoever sends heartbeats sleeps, whatever happens: time passes, and other processes wake
     *                  nobody.
     */
    public ThreadWaker(final NanoClock clock, final long longestNs) {
        this.clock = clock;
        this.longestNs = longestNs;
        hasteEndNs = clock.nanoTime();
    }

    /** Registers a thread's idle strategy for wake-ups and returns it. */
    public synchronized <T extends Sleeper> T add(final T sleeper) {
        final Sleeper[] more = Arrays.copyOf(sleepers, sleepers.length + 1);
        more[sleepers.length] = sleeper;
        sleepers = more;
        return sleeper;
    }

    /** Those parts have ended. */
    public synchronized void remove(final int parts) {
        sleepers = Arrays.stream(sleepers).filter(sleeper -> (sleeper.part() & parts) == 0).toArray(Sleeper[]::new);
    }

    /** Wakes those parts that sleep, but the one that rings, after what it did can be seen by them. */
    public void ring(final Sleeper by, final int parts) {
        VarHandle.fullFence();
        for (final Sleeper sleeper : sleepers) {
            if (sleeper != by && (sleeper.part() & parts) != 0) {
                sleeper.hear();
            }
        }
    }

    /** Wakes the watch, and keeps its sleeps short for a moment: it has something to time by milliseconds. */
    public void hastenWatch() {
        hasteEndNs = clock.nanoTime() + HASTE_NS;
        ring(null, WATCH);
    }

    long nanoTime() {
        return clock.nanoTime();
    }

    /** How long that part sleeps at most. */
    public long longestNs(final int part) {
        if (part == WATCH && clock.nanoTime() - hasteEndNs < 0) {
            return Math.min(longestNs, HASTY_SLEEP_NS);
        }
        return (part & IN_TIME) != 0 ? longestNs : PATIENCE * longestNs;
    }
}
