package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.everbook.site.SiteTimers;

import java.util.concurrent.TimeUnit;

/**
 * Sets the consensus module's heartbeat and ballot timeouts according to the state of the election.
 * <ul>
 * <li>A lost leader is detected with the {@link AdaptiveTimeouts timeouts in force}.
 * <li>A ballot ends as soon as it is decided, whereas Aeron would wait for the votes of failed members. This leaves
 * time for late votes. After a ballot without a winner, the next lasts twice as long.
 * <li>Once votes are cast, the heartbeat timeout is tripled, but extended by at most a second or two ballots, because
 * abandoning the join of a leader's log restarts the election. This does not apply to a member whose leader is lost
 * during catch-up.
 * <li>The heartbeat timeout is extended by as much from a snapshot that an operator requests until the next commit.
 * Aeron sends no heartbeats while it records its part of that snapshot, which each member does at another time.
 * <li>While a quorum canvasses, the member does not wait for the old leader, which may just have stepped down.
 * <li>All timeouts are longer until the first election ends, because processes are still starting.
 * </ul>
 *
 * <p>Runs on the consensus module's thread.
 */
final class ElectionTimeouts {
    private static final int JOINING = 3;
    private static final long LONGEST_JOINING_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int STARTING = 10;
    /** The start-up period, during which the timeouts do not adapt either. */
    private static final long SETTLING_NS = ElectionSupervisor.WARMING_UP_NS;
    private static final int MOST_DOUBLINGS = 5;
    private static final int LATE_VOTES = 3;

    private final ConsensusMembers members;
    private final AdaptiveTimeouts timeouts;
    private final ConsensusModule.Context context;
    private boolean started;
    private boolean founds;
    private long settledNs = Long.MIN_VALUE;
    private long snapshotPosition = -1;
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

    void elected(final long nowNs) {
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

    /**
     * Sets the module's timeouts for the current state.
     *
     * @param state of the election.
     * @param quorum whether a quorum canvasses.
     * @param nowNs of the cluster's clock.
     */
    void apply(final long state, final boolean quorum, final long nowNs) {
        final long silenceNs = silenceNs(state, nowNs);
        final boolean leaderless = started && quorum && state == ElectionState.CANVASS.code();
        members.setHeartbeatTimeout(isCutOffInCatchup(state, nowNs) ? 0 : silenceNs);
        context.leaderHeartbeatTimeoutNs(leaderless ? 0 : silenceNs).electionTimeoutNs(ballotNs(state, silenceNs));
    }

    private long silenceNs(final long state, final long nowNs) {
        if (!started) {
            return JOINING * timeouts.inForce().canvassTimeoutNs();
        }
        final boolean mayBeSilent =
            state == ElectionState.CLOSED.code() ? trackSnapshot() : state > ElectionState.FOLLOWER_BALLOT.code();
        return timeouts.inForce().heartbeatTimeoutNs() + (mayBeSilent || nowNs < settledNs ? joiningNs() : 0);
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

    private boolean isCutOffInCatchup(final long state, final long nowNs) {
        return started && state == ElectionState.FOLLOWER_CATCHUP.code()
            && nowNs - members.leaderMessageNs() > timeouts.inForce().heartbeatTimeoutNs();
    }

    private static boolean isBallot(final long state) {
        return state == ElectionState.CANDIDATE_BALLOT.code() || state == ElectionState.FOLLOWER_BALLOT.code();
    }
}
