package io.everbook.site;

import io.everbook.api.internal.Internal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A consistent set of timeouts. Select it with {@code timers.profile}; individual timers can still be overridden.
 * {@link #AUTO} suits any distance. The other profiles are fixed, each for a given distance between members.
 *
 * <p>Shorter timeouts tolerate shorter pauses, because a live leader that sends nothing for the heartbeat timeout is
 * replaced. Allowing for one lost heartbeat and one round trip, {@link #maxPauseNs() the longest tolerated pause} is
 * heartbeat timeout − 2 × heartbeat interval − the round trip. The election timeout is three round trips: one for the
 * vote, and two as a margin for busy machines.
 *
 * <p>{@link #AUTO} starts with the values of {@link #LAN}. It measures the pauses and raises its timeouts by a factor
 * of up to five. It also measures the round trips, and adds three times the longest to the heartbeat timeout.
 */
public enum TimerProfile {
    /** Sites in one building or zone: round trips up to 6 ms, pauses up to 163 ms. */
    LAN(15, 200, 20, 5, 1_000, 400, 400),
    /** Sites in one city or region: round trips up to 20 ms, pauses up to 240 ms. */
    METRO(20, 300, 60, 10, 1_000, 600, 600),
    /** Sites of a continent: round trips up to 133 ms, pauses up to 766 ms. */
    WAN(50, 1_000, 400, 50, 3_000, 2_000, 2_000),
    /** The default: starts like LAN, and adapts to round trips of up to 300 ms and to late heartbeats. */
    AUTO(15, 200, 20, 5, 1_000, 400, 400);

    static final int ROUND_TRIPS_A_BALLOT = 3;
    /** The longest round trip to which {@link #AUTO} adapts, so that one broken link cannot disable failover. */
    static final long FARTHEST_MS = 300;

    private final Map<String, Long> milliseconds = new LinkedHashMap<>();

    TimerProfile(
        final long heartbeatInterval,
        final long heartbeatTimeout,
        final long electionTimeout,
        final long statusInterval,
        final long canvassTimeout,
        final long imageLiveness,
        final long publicationConnection) {
        milliseconds.put("heartbeatInterval", heartbeatInterval);
        milliseconds.put("heartbeatTimeout", heartbeatTimeout);
        milliseconds.put("electionTimeout", electionTimeout);
        milliseconds.put("statusInterval", statusInterval);
        milliseconds.put("canvassTimeout", canvassTimeout);
        milliseconds.put("sessionTimeout", 10_000L);
        milliseconds.put("driverInterval", 100L);
        milliseconds.put("imageLiveness", imageLiveness);
        milliseconds.put("publicationConnection", publicationConnection);
        milliseconds.put("leave", 700L);
    }

    /** {@return the longest round trip between members at which elections succeed, in nanoseconds} */
    public long maxRoundTripNs() {
        return maxRoundTripNs(SiteTimers.of(this, Map.of()));
    }

    /** {@return the longest pause of a site that does not cause an election, in nanoseconds} */
    public long maxPauseNs() {
        return maxPauseNs(SiteTimers.of(this, Map.of()));
    }

    /**
     * {@return the longest tolerated round trip between members}
     *
     * @param timers in force.
     * @hidden
     */
    @Internal
    public static long maxRoundTripNs(final SiteTimers timers) {
        return timers.atDistance(FARTHEST_MS).electionTimeoutNs() / ROUND_TRIPS_A_BALLOT;
    }

    /**
     * {@return the longest pause of a leader that causes no election}
     *
     * @param timers in force.
     * @hidden
     */
    @Internal
    public static long maxPauseNs(final SiteTimers timers) {
        return timers.heartbeatTimeoutNs() - 2 * timers.heartbeatIntervalNs()
            - timers.electionTimeoutNs() / ROUND_TRIPS_A_BALLOT;
    }

    /**
     * The fastest profile that is safe.
     *
     * @param roundTripNs measured between two sites, nanoseconds.
     * @param pauseNs     measured at a site, nanoseconds.
     * @return the profile, null if none is.
     * @hidden
     */
    @Internal
    public static TimerProfile safeFor(final long roundTripNs, final long pauseNs) {
        for (final TimerProfile profile : values()) {
            if (roundTripNs <= profile.maxRoundTripNs() && pauseNs <= profile.maxPauseNs()) {
                return profile;
            }
        }
        return null;
    }

    Map<String, Long> milliseconds() {
        return milliseconds;
    }

    /**
     * {@return a duration in whole milliseconds}
     *
     * @param nanoseconds the duration.
     * @hidden
     */
    @Internal
    public static long millis(final long nanoseconds) {
        return TimeUnit.NANOSECONDS.toMillis(nanoseconds);
    }
}
