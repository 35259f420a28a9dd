package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * The time limits that sites share, in milliseconds, by key {@code timers.<name>}: those of a {@link TimerProfile},
 * where the arithmetic is, unless set one by one.
 *
 * <p>Immutable.
 */
public final class SiteTimers {
    private static final long JOINING_NS = TimeUnit.MILLISECONDS.toNanos(100);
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
     * Takes the timers of the default profile and replaces what is given.
     *
     * @param milliseconds by name, without the prefix {@code timers.}; may be empty.
     * @return the timers.
     */
    public static SiteTimers of(final Map<String, Long> milliseconds) {
        return of(TimerProfile.AUTO, milliseconds);
    }

    /**
     * Takes the timers of a profile and replaces what is given.
     *
     * @param profile      to start from.
     * @param milliseconds by name, without the prefix {@code timers.}; may be empty.
     * @return the timers.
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

    /** {@return whether these are minimum timeouts, which grow on slow machines} */
    @Internal
    public boolean isFitted() {
        return isFitted;
    }

    /**
     * The same timers with wider limits for who counts as lost and for ballots.
     *
     * @param factor by which they grow, yet not beyond those of {@link TimerProfile#WAN}.
     * @return the timers.
     */
    @Internal
    public SiteTimers widened(final double factor) {
        final Map<String, Long> wide = new LinkedHashMap<>(milliseconds);
        for (final String name : List.of("heartbeatTimeout", "electionTimeout", "canvassTimeout")) {
            wide.compute(name, (key, own) -> Math.max(own, Math.min(Math.round(factor * own), widest(key))));
        }
        return new SiteTimers(wide, isFitted);
    }

    /** {@return the longest timeouts that can come into force} */
    @Internal
    public SiteTimers widest() {
        return isFitted ? widened(Long.MAX_VALUE) : this;
    }

    private static long widest(final String name) {
        return TimerProfile.WAN.milliseconds().get(name);
    }

    /**
     * How long no command is answered when the leader is killed, by these limits: until the others notice its silence,
     * one of them asks for votes and has counted them, all have joined its log and clients have found it.
     *
     * @return nanoseconds, about.
     */
    public long gapNs() {
        return heartbeatTimeoutNs() + statusIntervalNs() + HALF_BALLOTS_A_GAP * electionTimeoutNs() / 2 + JOINING_NS;
    }

    private void require(final String name, final long atLeast) {
        if (milliseconds.get(name) < atLeast) {
            throw new EverbookException(
                "timers." + name + "=" + milliseconds.get(name) + " must be at least " + atLeast);
        }
    }

    /**
     * How often a leader without other traffic is heard.
     *
     * @return nanoseconds.
     */
    public long heartbeatIntervalNs() {
        return ns("heartbeatInterval");
    }

    /**
     * How long a silent leader stays leader.
     *
     * @return nanoseconds.
     */
    public long heartbeatTimeoutNs() {
        return ns("heartbeatTimeout");
    }

    /**
     * How long a ballot stays open for members that don't vote.
     *
     * @return nanoseconds.
     */
    public long electionTimeoutNs() {
        return ns("electionTimeout");
    }

    /**
     * How often members tell their state during an election.
     *
     * @return nanoseconds.
     */
    public long statusIntervalNs() {
        return ns("statusInterval");
    }

    /**
     * How long a starting member waits for all the others before a quorum suffices.
     *
     * @return nanoseconds.
     */
    public long canvassTimeoutNs() {
        return ns("canvassTimeout");
    }

    /**
     * How long a silent connection of a client stays open.
     *
     * @return nanoseconds.
     */
    public long sessionTimeoutNs() {
        return ns("sessionTimeout");
    }

    /**
     * How often the media driver looks after its own time limits.
     *
     * @return nanoseconds.
     */
    public long driverIntervalNs() {
        return ns("driverInterval");
    }

    /**
     * How long a stream that went silent counts as alive.
     *
     * @return nanoseconds.
     */
    public long imageLivenessNs() {
        return driverNs("imageLiveness");
    }

    /**
     * How long a publication counts as connected without hearing from its receivers.
     *
     * @return nanoseconds.
     */
    public long publicationConnectionNs() {
        return driverNs("publicationConnection");
    }

    /**
     * How long a site that leaves keeps its media driver after its consensus module closed, so that the others learn
     * of it and elect at once.
     *
     * @return nanoseconds.
     */
    public long leaveNs() {
        return ns("leave");
    }

    /** A stream's limits are fixed when it begins, so they are as wide from the start as they may have to be. */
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
