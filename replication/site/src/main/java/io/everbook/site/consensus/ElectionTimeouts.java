package io.everbook.site.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;

import java.util.concurrent.TimeUnit;

/**
 * How long the consensus module waits, by where its election stands: for a silent member, and for votes.
 *
 * <p>It is as quick as the {@link AdaptiveTimeouts limits in force} say in noticing a lost leader. As soon as a ballot
 * is decided it is over, where Aeron would wait for the votes of the dead until its time is up; so there is time for
 * votes that are late, and a ballot that elected nobody is followed by one of twice the time. Once votes are cast it
 * is three times as patient, though by no more than a second: to give up on joining a leader's log means to begin
 * again. But whose leader is lost while it catches up needn't wait for that, and where a quorum canvasses there is no
 * leader to wait for: one that gives up its lead was heard a moment ago. Until its first election is over, everything
 * takes longer: processes are starting, nothing is compiled yet, and there is nothing to lose. Consensus module's
 * thread.
 */
final class ElectionTimeouts {
    private static final int JOINING = 3;
    private static final long LONGEST_JOINING_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int STARTING = 10;
    /** Until then nothing is learned of the machine either. */
    private static final long SETTLING_NS = ElectionClock.WARMING_UP_NS;
    private static final int MOST_DOUBLINGS = 5;
    private static final int LATE_VOTES = 3;

    private final ConsensusMembers members;
    private final AdaptiveTimeouts fit;
    private final ConsensusModule.Context context;
    private boolean started;
    private boolean founds;
    private long settledNs = Long.MIN_VALUE;
    private int lostBallots;

    ElectionTimeouts(
        final ConsensusMembers members, final AdaptiveTimeouts fit, final ConsensusModule.Context context) {
        this.members = members;
        this.fit = fit;
        this.context = context;
    }

    /** Whether this site has been through an election. */
    boolean isStarted() {
        return started;
    }

    /** How much longer than otherwise a member may be silent while it joins a log, or has others join its own. */
    long joiningNs() {
        return Math.min((JOINING - 1) * fit.inForce().heartbeatTimeoutNs(), LONGEST_JOINING_NS);
    }

    /** All members of a new generation start their parts at once, and every client comes: that counts as joining. */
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
     * Tells the module its limits for now.
     *
     * @param state  of the election.
     * @param quorum whether a quorum canvasses.
     * @param nowNs  of the cluster's clock.
     */
    void apply(final long state, final boolean quorum, final long nowNs) {
        final long silenceNs = silenceNs(state, nowNs);
        final boolean leaderless = started && quorum && state == ElectionState.CANVASS.code();
        members.silenceLimit(isCutOffInCatchup(state, nowNs) ? 0 : silenceNs);
        context.leaderHeartbeatTimeoutNs(leaderless ? 0 : silenceNs).electionTimeoutNs(ballotNs(state, silenceNs));
    }

    private long silenceNs(final long state, final long nowNs) {
        if (!started) {
            return JOINING * fit.inForce().canvassTimeoutNs();
        }
        final boolean isJoining = state > ElectionState.FOLLOWER_BALLOT.code() && state != ElectionState.CLOSED.code();
        return fit.inForce().heartbeatTimeoutNs() + (isJoining || nowNs < settledNs ? joiningNs() : 0);
    }

    private long ballotNs(final long state, final long silenceNs) {
        if (state == ElectionState.CANDIDATE_BALLOT.code() && members.isBallotDecided()) {
            return 0;
        }
        final long shortestNs = (started ? 1 : STARTING) * fit.inForce().electionTimeoutNs();
        final long ns = Math.max(shortestNs, Math.min(shortestNs << lostBallots, silenceNs));
        return isBallot(state) ? LATE_VOTES * ns : ns;
    }

    private boolean isCutOffInCatchup(final long state, final long nowNs) {
        return started && state == ElectionState.FOLLOWER_CATCHUP.code()
            && nowNs - members.leaderToldNs() > fit.inForce().heartbeatTimeoutNs();
    }

    private static boolean isBallot(final long state) {
        return state == ElectionState.CANDIDATE_BALLOT.code() || state == ElectionState.FOLLOWER_BALLOT.code();
    }
}
