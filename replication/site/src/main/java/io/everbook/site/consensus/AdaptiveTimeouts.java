package io.everbook.site.consensus;

import io.everbook.logging.Log;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.state.StatusMetrics;

import java.util.concurrent.TimeUnit;

/**
 * The time limits in force: the configured ones, and with {@code timers.profile=AUTO} as much wider as the machines and
 * the ways between them ask for.
 *
 * <p>A member that was silent for a while and is heard again was alive. A machine that holds one up for that long holds
 * it up for three times as long before long, and then a living leader would be replaced, again and again. So the limits
 * are widened at once, by as many steps as that takes, without a word to the log, which may carry none at that moment.
 * Each site does so by itself, tells its peers in the answers to their questions for its status, and takes the widest
 * limit that it is told. After a calm time it goes back a step; if it had to widen again soon after, it waits twice as
 * long the next time.
 *
 * <p>Used by the consensus module's thread, but for what others read and tell.
 */
public final class AdaptiveTimeouts {
    /** The figure by which a site tells its peers the longest silence that it allows by what it found itself. */
    public static final String FOUND = "foundSilenceLimitMs";

    private static final long CALM_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long LONGEST_CALM_NS = TimeUnit.HOURS.toNanos(2);
    private static final double[] STEPS = {1, 1.5, 2.5, 5};
    private static final double MARGIN = 3;

    private final SiteTimers[] steps;
    private final Log errors;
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
        this.errors = errors;
    }

    /** The limits that hold now; any thread. */
    public SiteTimers inForce() {
        return steps[Math.max(own, others)];
    }

    /** Tells them; any thread. */
    public void addTo(final StatusMetrics figures) {
        figures.add(FOUND, () -> TimerProfile.millis(steps[own].heartbeatTimeoutNs()));
        figures.add("silenceLimitMs", () -> TimerProfile.millis(inForce().heartbeatTimeoutNs()));
        figures.add("promisedGapMs", () -> TimerProfile.millis(inForce().gapNs()));
    }

    /** Takes the longest of its peers' {@link #FOUND} figures; any one thread. */
    public void told(final long limitMs) {
        others = stepFor(TimeUnit.MILLISECONDS.toNanos(limitMs));
    }

    /** A member was silent for so long, and lives. */
    void onSilence(final long silenceNs, final long nowNs) {
        final int needed = stepFor((long) (MARGIN * silenceNs));
        if (needed > own) {
            calmNs = nowNs - narrowedNs < calmNs ? Math.min(2 * calmNs, LONGEST_CALM_NS) : CALM_NS;
            change(needed, "a live member sent no heartbeat for " + TimerProfile.millis(silenceNs) + " ms");
        }
        if (needed >= own) {
            neededNs = nowNs;
        }
    }

    /** Goes back a step once the time was calm for long enough. */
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
        errors.warn(why + ": the heartbeat timeout is now " + TimerProfile.millis(steps[step].heartbeatTimeoutNs())
            + " ms (was " + TimerProfile.millis(steps[own].heartbeatTimeoutNs()) + " ms)");
        own = step;
    }
}
