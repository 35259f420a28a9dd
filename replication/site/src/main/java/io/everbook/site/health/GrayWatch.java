package io.everbook.site.health;

import io.everbook.logging.Log;
import io.everbook.site.GrayLimits;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.protocol.Clocks;

import java.util.concurrent.TimeUnit;

/**
 * Detects gray failures: a site that is too slow for its timeouts, or a leader that is slow but not slow enough to be
 * voted out. It evaluates the worst values of each second. Not thread safe.
 */
final class GrayWatch {
    /** Metric: 1 while the site pauses so often that it would hand over if it were the leader. */
    static final String PAUSING = "pausing";

    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long WARN_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int BAD_WINDOWS = 5;
    /** A healthy leader's commit takes one round trip, and more when a packet and its retransmission are lost. */
    private static final int ROUND_TRIPS_A_COMMIT = 4;

    private final GrayLimits limits;
    private final SiteTimers timers;
    private final Log errors;
    private long windowNs = System.nanoTime();
    private long warnedNs = windowNs - WARN_INTERVAL_NS;
    private long switchoverNs;
    private long commitNs;
    private long clockAheadNs;
    private int bad;
    private int far;
    private volatile int paused;
    private String reason = "";

    GrayWatch(final GrayLimits limits, final SiteTimers timers, final Log errors) {
        this.limits = limits;
        this.timers = timers.widest();
        this.errors = errors;
        switchoverNs = windowNs - TimeUnit.MILLISECONDS.toNanos(limits.intervalMs());
    }

    /** Notes how long a part of the log has been waiting, or had waited, for its commit. */
    void commit(final long waitedNs) {
        commitNs = Math.max(commitNs, waitedNs);
    }

    /** Notes how far this site's clock is from those of the others. */
    void clock(final long aheadNs) {
        clockAheadNs = aheadNs;
    }

    /** Whether a full second is ready for evaluation. */
    boolean isDue(final long nowNs) {
        return nowNs - windowNs >= WINDOW_NS;
    }

    /**
     * Evaluates the last second.
     *
     * @param nowNs of the monotonic clock.
     * @param pauseNs the longest of this site.
     * @param roundTripNs the longest to a peer that responds.
     * @return whether the leader should hand over.
     */
    boolean evaluate(final long nowNs, final boolean leads, final long pauseNs, final long roundTripNs) {
        windowNs = nowNs;
        warn(nowNs, pauseNs, roundTripNs);
        paused = isBeyond(pauseNs, limits.pauseMs()) ? Math.min(paused + 1, BAD_WINDOWS) : 0;
        reason = leads ? why(pauseNs, roundTripNs) : "";
        bad = reason.isEmpty() ? 0 : bad + 1;
        commitNs = 0;
        return bad >= BAD_WINDOWS && nowNs - switchoverNs >= ms(limits.intervalMs());
    }

    /** The value of {@link #PAUSING}. Thread safe. */
    boolean isPausing() {
        return paused == BAD_WINDOWS;
    }

    /** Records a switchover, which suppresses further ones for the configured interval. */
    void onSwitchover(final long nowNs, final int target) {
        switchoverNs = nowNs;
        bad = 0;
        errors.warn("the leader hands over to member " + target + ": " + reason);
    }

    private String why(final long pauseNs, final long roundTripNs) {
        if (isBeyond(pauseNs, limits.pauseMs())) {
            return "it paused for " + TimerProfile.millis(pauseNs) + " ms, gray.pauseMs=" + limits.pauseMs();
        }
        return isBeyond(commitNs - ROUND_TRIPS_A_COMMIT * roundTripNs, limits.commitMs())
            ? "a commit took " + TimerProfile.millis(commitNs) + " ms, gray.commitMs=" + limits.commitMs()
            : Clocks.describe(clockAheadNs);
    }

    private static boolean isBeyond(final long measuredNs, final long limitMs) {
        return limitMs > 0 && measuredNs > ms(limitMs);
    }

    private static long ms(final long milliseconds) {
        return TimeUnit.MILLISECONDS.toNanos(milliseconds);
    }

    private void warn(final long nowNs, final long pauseNs, final long roundTripNs) {
        final long maxPauseNs = TimerProfile.maxPauseNs(timers);
        final long maxRoundTripNs = TimerProfile.maxRoundTripNs(timers);
        // The first measurements to a starting peer are too long.
        far = roundTripNs > maxRoundTripNs ? far + 1 : 0;
        if (nowNs - warnedNs < WARN_INTERVAL_NS || pauseNs <= maxPauseNs && far < BAD_WINDOWS) {
            return;
        }
        warnedNs = nowNs;
        final TimerProfile safe = TimerProfile.safeFor(roundTripNs, pauseNs);
        errors.warn("the timers are unsafe here: "
            + (pauseNs > maxPauseNs
                ? "this site paused for " + TimerProfile.millis(pauseNs) + " ms, the limit is "
                    + TimerProfile.millis(maxPauseNs)
                : "a round trip to a peer took " + TimerProfile.millis(roundTripNs) + " ms, the limit is "
                    + TimerProfile.millis(maxRoundTripNs))
            + " ms; " + (safe == null ? "no profile is safe" : "timers.profile=" + safe + " is safe"));
    }
}
