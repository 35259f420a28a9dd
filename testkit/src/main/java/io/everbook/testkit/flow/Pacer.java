package io.everbook.testkit.flow;

import java.util.concurrent.TimeUnit;

/**
 * The intended send times of a load at a fixed rate. They do not depend on when commands are actually sent, so a
 * latency that is measured from them includes the time that a command had to wait. All times are in nanoseconds of one
 * monotonic clock. Not thread-safe.
 */
public final class Pacer {
    private final double intervalNs;

    private long startNs;
    private long sent;

    /**
     * Creates a schedule, which must be started before use.
     *
     * @param intervalNs the time between two commands, which may have a fraction.
     */
    public Pacer(final double intervalNs) {
        this.intervalNs = intervalNs;
    }

    /** {@return a schedule, which must be started before use} */
    public static Pacer perSecond(final double rate) {
        return new Pacer(TimeUnit.SECONDS.toNanos(1) / rate);
    }

    /**
     * Starts the schedule again, and drops the commands that are overdue.
     *
     * @param firstNs when the command with index 0 is due.
     */
    public Pacer start(final long firstNs) {
        startNs = firstNs;
        sent = 0;
        return this;
    }

    /**
     * {@return the intended send time of a command}
     *
     * @param index counts from 0 at the start.
     */
    public long dueNs(final long index) {
        return startNs + (long) (index * intervalNs);
    }

    /** {@return the intended send time of the next command} */
    public long nextNs() {
        return dueNs(sent);
    }

    /**
     * {@return whether the next command is due}
     *
     * @param timeNs commands that are due up to this time count, inclusive.
     */
    public boolean isDue(final long timeNs) {
        return timeNs - nextNs() >= 0;
    }

    /**
     * {@return the number of commands that have become due since the start, whether sent or not}
     *
     * @param timeNs a time that is not before the start.
     */
    public long countDue(final long timeNs) {
        return (long) (1 + (timeNs - startNs) / intervalNs);
    }

    /**
     * Counts the next command as sent.
     *
     * @return its intended send time.
     */
    public long advance() {
        return dueNs(sent++);
    }
}
