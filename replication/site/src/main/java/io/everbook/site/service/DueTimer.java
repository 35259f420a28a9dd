package io.everbook.site.service;

import io.aeron.cluster.service.Cluster;

/**
 * Has the log come by when the engine has something to do by itself, or a snapshot is due: one timer of the cluster's,
 * which is a hint alone (design rule 6). It is set where there is something to do earlier than it would fire; one that
 * fires too early finds nothing to do, and the next is set. One that can't be set is left to the next command, a site's
 * report at the latest.
 *
 * <p>Each term has a timer of its own, known by the log's time at which the term began. The leader's alone fires, and a
 * site that hears of one which it hasn't set, since its snapshots are due at other times, takes the next of the same id
 * for one that has fired. With one id for ever, a site that came to lead would wait for a timer that it never had.
 */
public final class DueTimer {
    private static final long NONE = Long.MAX_VALUE;

    private long id;
    private long setToNs = NONE;

    /**
     * Begins a term, whose leader may not know of any timer.
     *
     * @param cluster that keeps the timer.
     * @param timeNs  of the log.
     */
    public void beginTerm(final Cluster cluster, final long timeNs) {
        if (setToNs != NONE) {
            cluster.cancelTimer(id);
        }
        id = timeNs;
        forget();
    }

    /**
     * Sees to it that the log comes by in time.
     *
     * @param cluster that keeps the timer.
     * @param dueNs   when there is something to do, of the log's time; Long.MAX_VALUE: never.
     */
    public void setTo(final Cluster cluster, final long dueNs) {
        if (dueNs < setToNs && cluster.scheduleTimer(id, dueNs)) {
            setToNs = dueNs;
        }
    }

    /** It fired. */
    public void forget() {
        setToNs = NONE;
    }
}
