package io.everbook.site.aeron.consensus;

import io.everbook.logging.Log;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.metrics.StatusMetrics;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Holds the timeouts in force. With {@code timers.profile=AUTO} it adapts them to the round trips between the
 * members and to the observed heartbeat delays.
 *
 * <p>A machine that has stalled once is likely to stall for three times as long soon, which would repeatedly depose a
 * live leader. A late heartbeat therefore raises the timeouts at once, by as many steps as needed. The change does not
 * go through the log, which may be unavailable at that moment. Each site reports its own value in its status and uses
 * the largest value of all peers. After a period without late heartbeats it goes down one step. If it must go up again
 * soon afterwards, that period doubles.
 *
 * <p>Used by the consensus module's thread, unless a method states otherwise.
 */
public final class AdaptiveTimeouts {
    /** The metric in which a site reports the heartbeat timeout that its own observations require. */
    public static final String FOUND = "foundSilenceLimitMs";

    private static final long CALM_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long LONGEST_CALM_NS = TimeUnit.HOURS.toNanos(2);
    private static final double[] STEPS = {1, 1.5, 2.5, 5};
    private static final double MARGIN = 3;
    private static final int NOISE = 8;

    private final SiteTimers[] steps;
    private final Log errors;
    /** The steps at the measured distance. */
    private volatile SiteTimers[] distant;
    private volatile long roundTripMs;
    private volatile int own;
    private volatile int others;
    private long calmNs = CALM_NS;
    private long neededNs;
    private long narrowedNs;

    /** Starts with the configured timers and reports changes on {@code errors}. */
    public AdaptiveTimeouts(final SiteTimers timers, final Log errors) {
        steps = new SiteTimers[timers.isFitted() ? STEPS.length : 1];
        for (int i = 0; i < steps.length; i++) {
            steps[i] = timers.widened(STEPS[i]);
        }
        distant = steps;
        this.errors = errors;
    }

    /** The timeouts in force. Thread safe. */
    public SiteTimers inForce() {
        return distant[Math.max(own, others)];
    }

    /** Registers the timeouts as metrics. Thread safe. */
    public void addTo(final StatusMetrics metrics) {
        metrics.add(FOUND, () -> TimerProfile.millis(steps[own].heartbeatTimeoutNs()));
        metrics.add("silenceLimitMs", () -> TimerProfile.millis(inForce().heartbeatTimeoutNs()));
        metrics.add("promisedGapMs", () -> TimerProfile.millis(inForce().promisedGapNs()));
    }

    /** Sets the largest {@link #FOUND} value of the peers. One other thread may call it. */
    public void onPeerLimit(final long limitMs) {
        others = stepFor(TimeUnit.MILLISECONDS.toNanos(limitMs));
    }

    /** Sets the longest round trip to another member. One other thread may call it. */
    public void onRoundTrip(final long roundTripNs) {
        final long measuredMs = TimerProfile.millis(roundTripNs);
        // A slightly shorter measurement is noise, and does not make new timers.
        if (measuredMs > roundTripMs || measuredMs < roundTripMs - roundTripMs / NOISE - 1) {
            distant = Arrays.stream(steps).map(step -> step.atDistance(measuredMs)).toArray(SiteTimers[]::new);
            roundTripMs = measuredMs;
        }
    }

    /** Records an interval between two heartbeats of a live member. */
    void onHeartbeatInterval(final long silenceNs, final long nowNs) {
        final long forDistanceNs = distant[0].heartbeatTimeoutNs() - steps[0].heartbeatTimeoutNs();
        final int needed = stepFor((long) (MARGIN * silenceNs) - forDistanceNs);
        if (needed > own) {
            calmNs = nowNs - narrowedNs < calmNs ? Math.min(2 * calmNs, LONGEST_CALM_NS) : CALM_NS;
            change(needed, "a live member sent no heartbeat for " + TimerProfile.millis(silenceNs) + " ms");
        }
        if (needed >= own) {
            neededNs = nowNs;
        }
    }

    /** Lowers the timeouts by one step if no heartbeat has been late for long enough. */
    void onTime(final long nowNs) {
        if (own > 0 && nowNs - neededNs >= calmNs) {
            neededNs = nowNs;
            narrowedNs = nowNs;
            change(own - 1, "no heartbeat was late in the last " + TimeUnit.NANOSECONDS.toMinutes(calmNs) + " min");
        }
    }

    private int stepFor(final long silenceNs) {
        int step = 0;
        while (step < steps.length - 1 && steps[step].heartbeatTimeoutNs() < silenceNs) {
            step++;
        }
        return step;
    }

    private void change(final int step, final String why) {
        errors.warn(why + ": the heartbeat timeout is now " + TimerProfile.millis(distant[step].heartbeatTimeoutNs())
            + " ms (was " + TimerProfile.millis(distant[own].heartbeatTimeoutNs()) + " ms)");
        own = step;
    }
}
