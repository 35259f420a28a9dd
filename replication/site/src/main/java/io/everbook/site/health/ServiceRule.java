package io.everbook.site.health;

import io.everbook.site.SiteTimers;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a leader, or the winner of an election, steps aside: it has owed service for longer than the service
 * timeout. The cause does not matter.
 *
 * <ul>
 * <li>It owes service while an entry of its log has not been committed, applied, journaled and responded to, or while
 * the log accepts none. Each completed entry starts the timeout again. A winner owes the first entry of its term.
 * <li>It owes service while a ready member reaches more than twice as many clients, or while clients that have no
 * connection reach only other members.
 * <li>Time does not count while another leader would have to wait just as long.
 * </ul>
 *
 * <p>The member then stays aside for a time that doubles with each failure. If it is elected again because nobody else
 * could be, its timeout doubles too. This class reads no clock. Not thread safe.
 */
final class ServiceRule {
    /** A term is new until its leader has served for this long. */
    private static final long NEW_NS = TimeUnit.MILLISECONDS.toNanos(600);
    /** The least timeout in a new term, in which members and clients join the leader. A ballot's time is added. */
    private static final long JOINING_NS = TimeUnit.MILLISECONDS.toNanos(1_100);
    /** The same for a process that has just started. */
    private static final long STARTING_NS = TimeUnit.SECONDS.toNanos(4);
    /** With a ballot's three round trips, this outlasts a peer's status of a client that has just ended. */
    private static final long CUT_OFF_NS = TimeUnit.MILLISECONDS.toNanos(230);
    /** Pauses delay the clients' echoes as they do heartbeats, but a client gives up its connection after 2 s. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(800);
    private static final long LONGEST_EXCUSE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long FIRST_ASIDE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MOST_DOUBLINGS = 6;
    /** After this time without a failure, the next one counts as the first. */
    private static final long CALM_NS = TimeUnit.HOURS.toNanos(1);
    private static final long REELECTED_NS = TimeUnit.MINUTES.toNanos(1);

    private long applied = -1;
    private long waitedNs;
    private long excusedNs;
    private long cutOffNs;
    private long servingNs;
    private long sinceFailureNs = CALM_NS;
    private int failures;
    private int repeats;
    private boolean hasHadLeader;
    private boolean hasFailed;
    private boolean isOut;

    /** A member's part in the present term. */
    enum Role { NONE, FOLLOWER, WINNER, LEADER }

    /**
     * What a member has observed.
     *
     * @param applied the log position that its service has completed.
     * @param isWaiting whether its log has later entries, or accepts none.
     * @param isExcused whether the other members are busy with the same work.
     * @param isCutOff whether the clients reach other members instead.
     */
    record Sample(Role role, long applied, boolean isWaiting, boolean isExcused, boolean isCutOff) {
    }

    /**
     * Takes the next sample.
     *
     * @param elapsedNs the time since the last one.
     * @return true once, when the member has to step aside.
     */
    boolean evaluate(final Sample sample, final long elapsedNs, final SiteTimers timers) {
        sinceFailureNs += elapsedNs;
        final boolean leads = sample.role() == Role.WINNER || sample.role() == Role.LEADER;
        final boolean hasAdvanced = sample.applied() != applied;
        applied = sample.applied();
        if (!leads || hasAdvanced || sample.role() == Role.LEADER && !sample.isWaiting()) {
            waitedNs = 0;
            excusedNs = 0;
        } else if (sample.isExcused() && excusedNs < LONGEST_EXCUSE_NS) {
            excusedNs += waitedNs + elapsedNs;
            waitedNs = 0;
        } else {
            waitedNs += elapsedNs;
        }
        cutOffNs = sample.role() == Role.LEADER && sample.isCutOff() ? cutOffNs + elapsedNs : 0;
        servingNs = sample.role() == Role.LEADER && (servingNs > 0 || waitedNs + excusedNs == 0)
            ? servingNs + elapsedNs : 0;
        hasHadLeader |= sample.role() == Role.FOLLOWER || servingNs > NEW_NS;
        repeats = sample.role() == Role.FOLLOWER || sinceFailureNs > REELECTED_NS ? 0 : repeats;
        hasFailed &= leads;
        isOut = !leads;
        return !hasFailed && (waitedNs > timeoutNs(timers.serviceTimeoutNs(), timers)
            || cutOffNs > timeoutNs(cutOffTimeoutNs(timers), timers)) && fail();
    }

    /** For how long the member has owed service, whatever the excuse. */
    long unservedNs() {
        return Math.max(waitedNs + excusedNs, cutOffNs);
    }

    /** Whether it is the clients that the member does not reach. */
    boolean isCutOff() {
        return cutOffNs > CUT_OFF_NS;
    }

    /** For how much longer the member leaves elections to the others. */
    long asideNs() {
        return failures == 0 ? 0 : Math.max(0, (FIRST_ASIDE_NS << failures - 1) - sinceFailureNs);
    }

    /** Whether the member has decided to step aside, and its followers may not have noticed yet. */
    boolean isSteppingAside(final SiteTimers timers) {
        return hasFailed || isOut && sinceFailureNs < timers.heartbeatTimeoutNs();
    }

    private static long cutOffTimeoutNs(final SiteTimers timers) {
        return Math.max(
            CUT_OFF_NS + timers.electionTimeoutNs(), Math.min(timers.heartbeatTimeoutNs(), LONGEST_PAUSE_NS));
    }

    private long timeoutNs(final long usualNs, final SiteTimers timers) {
        final long newNs = Math.max(usualNs, hasHadLeader ? JOINING_NS : STARTING_NS) + timers.electionTimeoutNs();
        return (servingNs > NEW_NS ? usualNs : newNs) << repeats;
    }

    private boolean fail() {
        failures = sinceFailureNs >= CALM_NS ? 1 : Math.min(failures + 1, MOST_DOUBLINGS + 1);
        repeats = Math.min(repeats + 1, MOST_DOUBLINGS);
        sinceFailureNs = 0;
        hasFailed = true;
        return true;
    }
}
