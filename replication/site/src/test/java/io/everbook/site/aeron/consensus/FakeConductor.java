package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;

/** What {@link ConsensusMembers} takes from the consensus module, with three members; the first leads. */
final class FakeConductor {
    final ClusterMember[] activeMembers =
        ClusterMember.parse("0,a:1,a:2,a:3,a:4,a:5|1,b:1,b:2,b:3,b:4,b:5|2,c:1,c:2,c:3,c:4,c:5");
    int flaggedCompletions;
    final long leaderHeartbeatTimeoutNs;
    long timeOfLastLogUpdateNs;
    long timeOfLastLeaderUpdateNs;
    long slowTickDeadlineNs;
    Object election;

    FakeConductor(final long leaderHeartbeatTimeoutNs) {
        this.leaderHeartbeatTimeoutNs = leaderHeartbeatTimeoutNs;
    }

    ConsensusMembers members(final int self) {
        final ConsensusMembers members = new ConsensusMembers(self);
        members.attachTo(this);
        return members;
    }

    /** As Aeron's ends a catch-up. */
    void trackCatchupCompletion(final ClusterMember follower, final long leadershipTermId, final short flags) {
        flaggedCompletions += flags == CatchupReports.FLAG ? 1 : 0;
        if (follower.logPosition() >= activeMembers[0].logPosition()) {
            follower.catchupReplaySessionId(Aeron.NULL_VALUE);
        }
    }

    long silenceLimitNs() {
        return leaderHeartbeatTimeoutNs;
    }

    void leader(final int leader) {
        for (final ClusterMember member : activeMembers) {
            member.isLeader(member.id() == leader);
        }
    }
}
