package io.everbook.site.service;

import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.Cluster;
import io.everbook.engine.MatchingEngine;

/**
 * Schedules one cluster timer for the engine's next timed work or the next snapshot. The timer is only a hint (design
 * rule 6). It is rescheduled when work is due earlier, and firing early is harmless. If it cannot be scheduled, the
 * next command, or at the latest a site's report, tries again.
 *
 * <p>The timer's id is the start time of the term. Only the leader's timer fires, and a follower that sees the expiry
 * of a timer that it never set treats the next timer with that id as expired. With a constant id, such a follower could
 * become the leader and wait for a timer that does not exist. Runs on the service's thread.
 */
public final class DueTimer {
    private static final long NONE = Long.MAX_VALUE;

    private long id;
    private long setToNs = NONE;

    /**
     * Returns the time of the log at which the engine next has work. Unfinished work is due at engine time, which the
     * timer would reach hours later if an earlier leader's clock was ahead.
     */
    public static long dueNs(final MatchingEngine engine, final long timestamp) {
        final long dueNs = engine.nextDueNs();
        return dueNs <= engine.timeNs() ? Math.min(dueNs, timestamp) : dueNs;
    }

    /**
     * Begins a term, whose leader may not know of any timer.
     *
     * @param cluster that keeps the timer.
     * @param timeNs  of the log.
     */
    public void beginTerm(final Cluster cluster, final long timeNs) {
        if (setToNs != NONE) {
            try {
                cluster.cancelTimer(id);
            } catch (final ClusterException ex) {
                ClosedModule.tolerate(ex);
            }
        }
        id = timeNs;
        forget();
    }

    /**
     * Schedules the timer unless it already fires early enough.
     *
     * @param cluster that keeps the timer.
     * @param dueNs when there is something to do, of the log's time; Long.MAX_VALUE: never.
     */
    public void setTo(final Cluster cluster, final long dueNs) {
        try {
            if (dueNs < setToNs && cluster.scheduleTimer(id, dueNs)) {
                setToNs = dueNs;
            }
        } catch (final ClusterException ex) {
            ClosedModule.tolerate(ex);
        }
    }

    /** Records that the timer has fired. */
    public void forget() {
        setToNs = NONE;
    }
}
