package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.everbook.site.SiteTimers;

import java.util.concurrent.TimeUnit;

/**
 * Sets the consensus module's heartbeat and ballot timeouts according to the state of the election.
 * <ul>
 * <li>A lost leader is detected with the {@link AdaptiveTimeouts timeouts in force}. Once it is known to be lost, no
 * step waits for it.
 * <li>A ballot ends as soon as it is decided, whereas Aeron would wait for the votes of failed members. This leaves
 * time for late votes. After a ballot without a winner, the next lasts twice as long.
 * <li>Once votes are cast, the heartbeat timeout is tripled, but extended by at most a second or two ballots, because
 * abandoning the join of a leader's log restarts the election. This does not apply to a member that catches up with an
 * established leader.
 * <li>A copy of earlier terms gets longer to begin, as long as the leader sends heartbeats. The archives need many
 * round trips to connect, and each retry would repeat them all.
 * <li>Until the first commit of a term, the members wait even longer for each other. A member sends nothing while its
 * service applies the earlier records, and another election would repeat that wait. A leader that cannot serve steps
 * aside before then.
 * <li>The service timeout replaces the heartbeat timeout at the start of a generation, and from a snapshot that an
 * operator requests until the next commit. Aeron sends no heartbeats while it records its part of that snapshot.
 * <li>While a quorum canvasses, the member does not wait for the old leader, which may just have stepped down.
 * <li>All timeouts are longer until the first election ends, because processes are still starting.
 * </ul>
 *
 * <p>Runs on the consensus module's thread.
 */
final class ElectionTimeouts {
    private static final int JOINING = 3;
    private static final long LONGEST_JOINING_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LEADERS_FIRST_COMMIT_NS = TimeUnit.SECONDS.toNanos(5);
    /** Just above the time that a new leader allows itself, because a follower that waits withholds its vote. */
    private static final long FOLLOWERS_FIRST_COMMIT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    /** Below the 5 s after which an archive gives up a connection itself. */
    private static final long COPY_START_NS = TimeUnit.SECONDS.toNanos(4);
    private static final int STARTING = 10;
    /** The start-up period, during which the timeouts do not adapt either. */
    private static final long SETTLING_NS = ElectionSupervisor.WARMING_UP_NS;
    private static final int MOST_DOUBLINGS = 5;
    private static final int LATE_VOTES = 3;
    private static final int VETOED_BALLOTS = 3;

    private final ConsensusMembers members;
    private final AdaptiveTimeouts timeouts;
    private final ConsensusModule.Context context;
    private boolean started;
    private boolean founds;
    private long settledNs = Long.MIN_VALUE;
    private long snapshotPosition = -1;
    private long termPosition = -1;
    private long firstCommitNs;
    private long beforeCopyNs;
    private boolean hasLostLeader;
    private int lostBallots;

    ElectionTimeouts(
        final ConsensusMembers members, final AdaptiveTimeouts timeouts, final ConsensusModule.Context context) {
        this.members = members;
        this.timeouts = timeouts;
        this.context = context;
    }

    /** Whether this site has been through an election. */
    boolean isStarted() {
        return started;
    }

    /** The extension of the heartbeat timeout while members join a new leader's log. */
    long joiningNs() {
        final SiteTimers timers = timeouts.inForce();
        return Math.min((JOINING - 1) * timers.heartbeatTimeoutNs(),
            Math.max(LONGEST_JOINING_NS, (JOINING - 1) * timers.electionTimeoutNs()));
    }

    /** The start of a generation counts as joining, because all components start and all clients connect at once. */
    void founds() {
        founds = true;
    }

    /** A member that rejoins an established leader gets no extra time, because its vote is needed if that one fails. */
    void elected(final boolean leads, final boolean hasRejoined, final long nowNs) {
        termPosition = context.commitPositionCounter().getPlain();
        firstCommitNs = leads ? LEADERS_FIRST_COMMIT_NS : hasRejoined ? 0 : FOLLOWERS_FIRST_COMMIT_NS;
        if (founds && !started) {
            settledNs = nowNs + SETTLING_NS;
        }
        started = true;
        lostBallots = 0;
    }

    /** The election went from one state to another. */
    void moved(final long from, final long to) {
        if (isBallot(from) && to == ElectionState.CANVASS.code()) {
            lostBallots = Math.min(lostBallots + 1, MOST_DOUBLINGS);
        }
    }

    /** Whether members with a longer log have had their turn, so that their refusals no longer end a ballot. */
    boolean overridesRefusals() {
        return lostBallots >= VETOED_BALLOTS;
    }

    /** Whether the leader with which this member catches up has fallen silent. */
    boolean isCutOffInCatchup(final long state, final long nowNs) {
        final SiteTimers timers = timeouts.inForce();
        return state >= ElectionState.FOLLOWER_CATCHUP_INIT.code() && state <= ElectionState.FOLLOWER_CATCHUP.code()
            && nowNs - members.leaderMessageNs() > (started ? timers.heartbeatTimeoutNs() : timers.serviceTimeoutNs());
    }

    /**
     * Sets the module's timeouts for the current state.
     *
     * @param quorum whether a quorum canvasses.
     * @param isLeaderLost whether the leader that this member follows or joins is known to be lost.
     * @param nowNs of the cluster's clock.
     */
    void apply(final long state, final boolean quorum, final boolean isLeaderLost, final long nowNs) {
        hasLostLeader |= isLeaderLost;
        final long silenceNs = isLeaderLost ? 0 : silenceNs(state, nowNs);
        final boolean leaderless = (started || hasLostLeader) && quorum && state == ElectionState.CANVASS.code();
        final boolean isNewTerm = !isLeaderLost && state == ElectionState.CLOSED.code()
            && context.commitPositionCounter().getPlain() <= termPosition;
        members.setHeartbeatTimeout(Math.max(silenceNs, isNewTerm ? firstCommitNs : 0));
        context.leaderHeartbeatTimeoutNs(leaderless ? 0 : silenceNs).electionTimeoutNs(ballotNs(state, silenceNs));
        if (state != ElectionState.FOLLOWER_LOG_REPLICATION.code()) {
            beforeCopyNs = nowNs;
        } else if (!isLeaderLost) {
            members.extendCopyTimeout(beforeCopyNs + COPY_START_NS);
        }
    }

    private long silenceNs(final long state, final long nowNs) {
        final SiteTimers timers = timeouts.inForce();
        if (!started) {
            return JOINING * timers.canvassTimeoutNs();
        }
        final boolean isSettled = state == ElectionState.CLOSED.code();
        if (!isSettled && state > ElectionState.FOLLOWER_BALLOT.code()) {
            return timers.heartbeatTimeoutNs() + joiningNs();
        }
        return isSettled && trackSnapshot() || nowNs < settledNs
            ? timers.serviceTimeoutNs() : timers.heartbeatTimeoutNs();
    }

    /** Notes the position of a requested snapshot, and returns whether nothing after it has been committed. */
    private boolean trackSnapshot() {
        final long commitPosition = context.commitPositionCounter().getPlain();
        if (context.moduleStateCounter().getPlain() == ConsensusModule.State.SNAPSHOT.code()) {
            snapshotPosition = commitPosition;
        }
        return commitPosition == snapshotPosition;
    }

    private long ballotNs(final long state, final long silenceNs) {
        if (state == ElectionState.CANDIDATE_BALLOT.code() && members.isBallotDecided()) {
            return 0;
        }
        final long shortestNs = (started ? 1 : STARTING) * timeouts.inForce().electionTimeoutNs();
        final long ns = Math.max(shortestNs, Math.min(shortestNs << lostBallots, silenceNs));
        return isBallot(state) ? LATE_VOTES * ns : ns;
    }

    private static boolean isBallot(final long state) {
        return state == ElectionState.CANDIDATE_BALLOT.code() || state == ElectionState.FOLLOWER_BALLOT.code();
    }
}
