package io.everbook.site.consensus;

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
    private final AdaptiveTimeouts fit;
    private long[] toldNs = {};
    private long[] heardNs = {};
    private int[] reports = {};

    PreVoteCheck(final ConsensusMembers members, final AdaptiveTimeouts fit) {
        this.members = members;
        this.fit = fit;
    }

    /**
     * Samples the members' canvass messages.
     *
     * @param nowNs of the monotonic clock.
     * @param isCanvassing whether this site canvasses.
     * @return whether this site and enough others for a quorum are canvassing.
     */
    boolean isQuorum(final long nowNs, final boolean isCanvassing) {
        final ClusterMember[] all = members.all();
        if (reports.length != all.length) {
            toldNs = new long[all.length];
            heardNs = new long[all.length];
            reports = new int[all.length];
        }
        int canvassing = isCanvassing ? 1 : 0;
        for (int i = 0; i < all.length; i++) {
            hear(i, all[i].timeOfLastAppendPositionNs(), nowNs, isCanvassing);
            canvassing += all[i].id() != members.self() && reports[i] >= REPORTS ? 1 : 0;
        }
        return all.length > 0 && canvassing >= ClusterMember.quorumThreshold(all.length);
    }

    private void hear(final int member, final long lastNs, final long nowNs, final boolean isCanvassing) {
        final SiteTimers timers = fit.inForce();
        if (!isCanvassing || nowNs - heardNs[member] > timers.heartbeatTimeoutNs() / 2) {
            reports[member] = 0;
        }
        final boolean told = toldNs[member] != lastNs;
        toldNs[member] = lastNs;
        final boolean isApart = reports[member] == 0 || nowNs - heardNs[member] >= timers.statusIntervalNs() / 2;
        if (told && isCanvassing && isApart) {
            reports[member]++;
            heardNs[member] = nowNs;
        }
    }
}
