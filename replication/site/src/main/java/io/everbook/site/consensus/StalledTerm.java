package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;

import java.util.concurrent.TimeUnit;

/**
 * Makes a leader step down that cannot commit the first record of its term.
 *
 * <p>A follower that catches up without having stored the new term reports its old one until it has applied that
 * record, and {@link TermGuard} does not count such reports. If the followers that joined in time are lost before they
 * acknowledge the record, leader and follower wait for each other. In a new election the follower copies the log first.
 * Consensus module's thread.
 */
final class StalledTerm {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(5);

    private final ConsensusMembers members;
    private long basePosition;
    private long quorumSeenNs;

    StalledTerm(final ConsensusMembers members) {
        this.members = members;
    }

    void elected(final long commitPosition, final long nowNs) {
        basePosition = commitPosition;
        quorumSeenNs = nowNs;
    }

    /** Call it while this site leads and no election is in progress. */
    void apply(final long commitPosition, final long nowNs) {
        if (commitPosition > basePosition || ClusterMember.hasQuorumAtPosition(
            members.all(), members.own().leadershipTermId(), 0, nowNs, LIMIT_NS / 2)) {
            quorumSeenNs = nowNs;
        } else if (nowNs - quorumSeenNs > LIMIT_NS) {
            members.stepDown(nowNs);
        }
    }
}
