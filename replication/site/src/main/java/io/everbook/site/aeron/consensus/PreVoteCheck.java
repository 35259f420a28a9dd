package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.everbook.site.SiteTimers;

/**
 * Checks whether a quorum is canvassing right now, so that a ballot cannot disturb a leader. It stands in for Raft's
 * pre-vote, which Aeron Cluster lacks.
 *
 * <p>When a partition heals, a member may receive the messages of a past election, count their senders as voters, and
 * force a healthy leader into a new term. Such messages arrive in a burst, whereas a canvassing member sends one per
 * status interval. A member therefore counts only after three messages that are at least half an interval apart. Runs
 * on the consensus module's thread.
 */
final class PreVoteCheck {
    private static final int REPORTS = 3;

    private final ConsensusMembers members;
    private final AdaptiveTimeouts timeouts;
    private long[] reportedNs = {};
    private long[] receivedNs = {};
    private int[] reports = {};
    private long opposedNs;

    PreVoteCheck(final ConsensusMembers members, final AdaptiveTimeouts timeouts) {
        this.members = members;
        this.timeouts = timeouts;
    }

    /**
     * Samples the members' canvass messages.
     *
     * @param nowNs of the monotonic clock.
     * @return whether this site and enough others for a quorum are canvassing.
     */
    boolean isQuorum(final long nowNs, final boolean isCanvassing) {
        final ClusterMember[] all = members.all();
        if (reports.length != all.length) {
            reportedNs = new long[all.length];
            receivedNs = new long[all.length];
            reports = new int[all.length];
        }
        int canvassing = isCanvassing ? 1 : 0;
        boolean canAnotherWin = false;
        for (int i = 0; i < all.length; i++) {
            onMessage(i, all[i].timeOfLastAppendPositionNs(), nowNs, isCanvassing);
            if (all[i].id() != members.self() && reports[i] >= REPORTS) {
                canvassing++;
                canAnotherWin |= ClusterMember.isQuorumCandidate(all, all[i]);
            }
        }
        final boolean isQuorum = all.length > 0 && canvassing >= ClusterMember.quorumThreshold(all.length);
        opposedNs = isQuorum && !canAnotherWin ? opposedNs : nowNs;
        return isQuorum;
    }

    /**
     * Whether a quorum canvasses in which no other member can win. This must have lasted for a heartbeat timeout and a
     * ballot, so that a member that notices the election late, or that this site cannot hear, has had its turn.
     */
    boolean isUnopposed(final long nowNs, final long ballotNs) {
        return nowNs - opposedNs >= timeouts.inForce().heartbeatTimeoutNs() + ballotNs;
    }

    /** Whether another member canvasses with a log that is too short for the votes of a quorum. */
    boolean cannotWin(final int id) {
        final ClusterMember[] all = members.all();
        for (int i = 0; i < reports.length; i++) {
            if (all[i].id() == id) {
                return reports[i] >= REPORTS && !ClusterMember.isQuorumCandidate(all, all[i]);
            }
        }
        return false;
    }

    private void onMessage(final int member, final long lastNs, final long nowNs, final boolean isCanvassing) {
        final SiteTimers timers = timeouts.inForce();
        if (!isCanvassing || nowNs - receivedNs[member] > timers.heartbeatTimeoutNs() / 2) {
            reports[member] = 0;
        }
        final boolean isNew = reportedNs[member] != lastNs;
        reportedNs[member] = lastNs;
        final boolean isApart = reports[member] == 0 || nowNs - receivedNs[member] >= timers.statusIntervalNs() / 2;
        if (isNew && isCanvassing && isApart) {
            reports[member]++;
            receivedNs[member] = nowNs;
        }
    }
}
