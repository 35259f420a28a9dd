package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The timeouts and intervals of a site. They default to the values of a {@link TimerProfile}, and each can be
 * overridden in milliseconds with the key {@code timers.<name>}. Immutable.
 */
public final class SiteTimers {
    private static final long JOINING_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** What a disk or the engine may add to a pause of the whole process. */
    private static final long SERVING_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final int HALF_BALLOTS_A_GAP = 3;

    private final Map<String, Long> milliseconds;
    private final boolean isFitted;

    private SiteTimers(final Map<String, Long> milliseconds, final boolean isFitted) {
        this.milliseconds = milliseconds;
        this.isFitted = isFitted;
        for (final Map.Entry<String, Long> timer : milliseconds.entrySet()) {
            if (timer.getValue() < 1) {
                throw new EverbookException(
                    "timers." + timer.getKey() + "=" + timer.getValue() + " must be at least 1");
            }
        }
        require("canvassTimeout", 2 * milliseconds.get("heartbeatTimeout"));
        require("heartbeatTimeout", 3 * milliseconds.get("heartbeatInterval"));
    }

    /**
     * Creates the timers of the default profile with overrides.
     *
     * @param milliseconds the overrides by name, without the prefix {@code timers.}; may be empty.
     * @return the timers.
     * @throws EverbookException if a name is unknown or a value is too small.
     */
    public static SiteTimers of(final Map<String, Long> milliseconds) {
        return of(TimerProfile.AUTO, milliseconds);
    }

    /**
     * Creates the timers of a profile with overrides.
     *
     * @param profile supplies the defaults.
     * @param milliseconds the overrides by name, without the prefix {@code timers.}; may be empty.
     * @return the timers.
     * @throws EverbookException if a name is unknown or a value is too small.
     */
    public static SiteTimers of(final TimerProfile profile, final Map<String, Long> milliseconds) {
        final Map<String, Long> merged = new LinkedHashMap<>(profile.milliseconds());
        for (final Map.Entry<String, Long> timer : milliseconds.entrySet()) {
            if (!merged.containsKey(timer.getKey())) {
                throw new EverbookException(
                    "timers." + timer.getKey() + " is not a known timer; expected one of "
                        + new TreeSet<>(merged.keySet()));
            }
            merged.put(timer.getKey(), timer.getValue());
        }
        return new SiteTimers(merged, profile == TimerProfile.AUTO);
    }

    /**
     * {@return whether these are minimum timeouts, which grow on slow machines}
     *
     * @hidden
     */
    @Internal
    public boolean isFitted() {
        return isFitted;
    }

    /**
     * Returns these timers with longer heartbeat and election timeouts.
     *
     * @param factor the multiplier; the results are capped at the values of {@link TimerProfile#WAN}.
     * @return the timers.
     * @hidden
     */
    @Internal
    public SiteTimers widened(final double factor) {
        final Map<String, Long> wide = new LinkedHashMap<>(milliseconds);
        for (final String name : List.of("heartbeatTimeout", "electionTimeout", "canvassTimeout")) {
            wide.compute(name, (key, own) -> Math.max(own, Math.min(Math.round(factor * own), widest(key))));
        }
        return new SiteTimers(wide, isFitted);
    }

    /**
     * Returns these timers for members that are far apart. A ballot lasts three round trips, and the heartbeat timeout
     * grows by as much, which allows for repeated retransmissions. Only {@link TimerProfile#AUTO} adapts.
     *
     * @param roundTripMs the longest round trip to another member.
     * @return the timers.
     * @hidden
     */
    @Internal
    public SiteTimers atDistance(final long roundTripMs) {
        final long ballotMs = TimerProfile.ROUND_TRIPS_A_BALLOT * Math.min(roundTripMs, TimerProfile.FARTHEST_MS);
        if (!isFitted || ballotMs <= TimerProfile.LAN.milliseconds().get("electionTimeout")) {
            return this;
        }
        final Map<String, Long> far = new LinkedHashMap<>(milliseconds);
        far.merge("electionTimeout", ballotMs, Math::max);
        far.merge("heartbeatTimeout", ballotMs, Long::sum);
        far.merge("canvassTimeout", 2 * ballotMs, Long::sum);
        return new SiteTimers(far, true);
    }

    /**
     * {@return the longest timeouts that pauses can bring into force}
     *
     * @hidden
     */
    @Internal
    public SiteTimers widest() {
        return isFitted ? widened(Long.MAX_VALUE) : this;
    }

    private static long widest(final String name) {
        return TimerProfile.WAN.milliseconds().get(name);
    }

    /**
     * Estimates the failover time after a leader crash. It includes failure detection, the election, joining the new
     * log, and the reconnection of clients.
     *
     * @return the estimate in nanoseconds.
     */
    public long gapNs() {
        return heartbeatTimeoutNs() + statusIntervalNs() + HALF_BALLOTS_A_GAP * electionTimeoutNs() / 2 + JOINING_NS;
    }

    /**
     * {@return how long a leader may owe its clients a response without progress before it steps aside}
     *
     * @hidden
     */
    @Internal
    public long serviceTimeoutNs() {
        return heartbeatTimeoutNs() + SERVING_NS;
    }

    /**
     * {@return the failover time after any fault of a leader, of which {@link #gapNs} covers only a crash or pause}
     *
     * @hidden
     */
    @Internal
    public long promisedGapNs() {
        return gapNs() - heartbeatTimeoutNs() + serviceTimeoutNs();
    }

    private void require(final String name, final long atLeast) {
        if (milliseconds.get(name) < atLeast) {
            throw new EverbookException(
                "timers." + name + "=" + milliseconds.get(name) + " must be at least " + atLeast);
        }
    }

    /** {@return the interval between the heartbeats of an idle leader, in nanoseconds} */
    public long heartbeatIntervalNs() {
        return ns("heartbeatInterval");
    }

    /** {@return the time without heartbeats after which the leader is considered lost, in nanoseconds} */
    public long heartbeatTimeoutNs() {
        return ns("heartbeatTimeout");
    }

    /** {@return how long a ballot waits for missing votes, in nanoseconds} */
    public long electionTimeoutNs() {
        return ns("electionTimeout");
    }

    /** {@return the interval at which members send their state during an election, in nanoseconds} */
    public long statusIntervalNs() {
        return ns("statusInterval");
    }

    /** {@return how long a starting member waits for all members before a quorum suffices, in nanoseconds} */
    public long canvassTimeoutNs() {
        return ns("canvassTimeout");
    }

    /** {@return the time without messages after which a client connection is closed, in nanoseconds} */
    public long sessionTimeoutNs() {
        return ns("sessionTimeout");
    }

    /** {@return the interval at which the media driver checks its timeouts, in nanoseconds} */
    public long driverIntervalNs() {
        return ns("driverInterval");
    }

    /** {@return the time without packets after which an incoming stream is closed, in nanoseconds} */
    public long imageLivenessNs() {
        return driverNs("imageLiveness");
    }

    /** {@return how long a publication stays connected without status messages from receivers, in nanoseconds} */
    public long publicationConnectionNs() {
        return driverNs("publicationConnection");
    }

    /**
     * Returns how long a stopping site keeps its media driver running after its consensus module has closed. The delay
     * lets the other members notice the shutdown and start an election at once.
     *
     * @return nanoseconds.
     */
    public long leaveNs() {
        return ns("leave");
    }

    /** A stream's timeouts are fixed when it opens, so they start at the largest value that may be needed. */
    private long driverNs(final String name) {
        return Math.max(ns(name), isFitted ? TimeUnit.MILLISECONDS.toNanos(widest(name)) : 0);
    }

    private long ns(final String name) {
        return TimeUnit.MILLISECONDS.toNanos(milliseconds.get(name));
    }

    String canonical() {
        final StringBuilder text = new StringBuilder();
        milliseconds.forEach((name, ms) -> text.append("timers.").append(name).append('=').append(ms).append('\n'));
        return text.toString();
    }
}
