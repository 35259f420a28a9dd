package io.everbook.site.service;

import io.everbook.site.metrics.StatusMetrics;

import java.util.concurrent.TimeUnit;

/** Maintains the metrics about leader changes. Updated by the service's thread. */
public final class Terms {
    private long beganAt;
    private boolean leads;
    private volatile long beganMs;
    private volatile long gapUs;
    private volatile long lostAlive;

    /** Registers the metrics of leadership terms. */
    public Terms(final StatusMetrics metrics) {
        metrics.add("termBeganMs", () -> beganMs);
        metrics.add("termGapUs", () -> gapUs);
        metrics.add("termsLostAlive", () -> lostAlive);
    }

    /**
     * Records a term that starts after the given record. The previous leader counts as deposed while alive if it was
     * this process and no switchover was requested.
     */
    public void onTerm(
        final long sequence, final long lastTimeNs, final long timestamp, final boolean isLeader,
        final LeaderMoves.Step move) {
        if (leads && (move.step() != LeaderMoves.ELECT || move.sequence() <= beganAt)) {
            lostAlive++;
        }
        leads = isLeader;
        beganAt = sequence;
        beganMs = TimeUnit.NANOSECONDS.toMillis(timestamp);
        gapUs = sequence == 0 ? 0 : TimeUnit.NANOSECONDS.toMicros(Math.max(0, timestamp - lastTimeNs));
    }
}
