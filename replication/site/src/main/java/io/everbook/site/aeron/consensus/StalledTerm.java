package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long the members wait for the first commit of a term. Runs on the consensus module's thread.
 *
 * <p>A member sends nothing while it joins the new log, because it waits for its service to apply all earlier records.
 * The others may have ended their elections by then. Another election would only repeat that wait, so the usual
 * heartbeat timeout applies from the first commit. {@link LeaderProbe} still finds a leader that has failed.
 *
 * <p>A follower that catches up without having stored the new term reports its old one until it has applied the term's
 * first record, and {@link TermGuard} does not count such reports. If the followers that joined in time are lost before
 * they acknowledge the record, leader and follower wait for each other. The leader then steps down, and in the new
 * election the follower copies the log first.
 */
final class StalledTerm {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(5);
    /** Shorter than the leader's limit, because a follower that waits in vain withholds its vote. */
    private static final long FOLLOWER_LIMIT_NS = LIMIT_NS / 2;

    private final ConsensusMembers members;
    private long basePosition = -1;
    private long quorumSeenNs;

    StalledTerm(final ConsensusMembers members) {
        this.members = members;
    }

    void elected(final long commitPosition, final long nowNs) {
        basePosition = commitPosition;
        quorumSeenNs = nowNs;
    }

    /** Call it while no election is in progress, after the usual heartbeat timeout has been set. */
    void apply(final boolean leads, final long commitPosition, final long nowNs) {
        if (commitPosition > basePosition) {
            return;
        }
        members.extendHeartbeatTimeout(leads ? LIMIT_NS : FOLLOWER_LIMIT_NS);
        if (!leads || ClusterMember.hasQuorumAtPosition(
            members.all(), members.own().leadershipTermId(), 0, nowNs, LIMIT_NS / 2)) {
            quorumSeenNs = nowNs;
        } else if (nowNs - quorumSeenNs > LIMIT_NS) {
            members.stepDown(nowNs);
        }
    }
}
