package io.everbook.site.service;

import io.everbook.site.state.StatusMetrics;

import java.util.concurrent.TimeUnit;

/** What a site tells of changes of the leadership. */
public final class Terms {
    private long beganAt;
    private boolean leads;
    private volatile long beganMs;
    private volatile long gapUs;
    private volatile long lostAlive;

    /** Registers the metrics of leadership terms. */
    public Terms(final StatusMetrics figures) {
        figures.add("termBeganMs", () -> beganMs);
        figures.add("termGapUs", () -> gapUs);
        figures.add("termsLostAlive", () -> lostAlive);
    }

    /**
     * A term begins behind the record of that sequence and time. The one before was lost alive if this very process
     * led it, and no move was asked for.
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
