package io.everbook.site;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What a site tells of changes of the leadership. */
final class Terms {
    private final SiteFigures figures;
    private long beganAt;
    private boolean leads;
    private long needless;

    Terms(final SiteFigures figures) {
        this.figures = figures;
    }

    /**
     * A term begins behind the record of that sequence and time. The election was needless if this very process led
     * before, and no move was asked for.
     */
    void onTerm(
        final long sequence, final long lastTimeNs, final long timestamp, final boolean isLeader,
        final LeaderMoves.Step move) {
        if (leads && (move.step() != LeaderMoves.ELECT || move.sequence() <= beganAt)) {
            needless++;
        }
        leads = isLeader;
        beganAt = sequence;
        figures.replace("term", Map.of("BeganMs", TimeUnit.NANOSECONDS.toMillis(timestamp), "sLostAlive", needless,
            "GapUs", sequence == 0 ? 0 : TimeUnit.NANOSECONDS.toMicros(Math.max(0, timestamp - lastTimeNs))));
    }
}
