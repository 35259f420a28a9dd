package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;
import io.everbook.logging.Log;
import io.everbook.site.TimerProfile;

/**
 * Has a leader give up its lead whose own disk records nothing, while those of enough others do.
 *
 * <p>Aeron Cluster commits nothing that the leader hasn't recorded itself ({@code quorumPositionBoundedByLeaderLog}),
 * and its heartbeats don't depend on its disk: nobody would be answered, and nobody would replace it. So it waits for
 * its disk twice as long as others wait for a silent leader, since an election costs as much again as a short stall.
 * Then it takes its followers for unheard, with which the consensus module goes to an election; their logs are longer
 * than its own, so that one of them wins. Consensus module's thread.
 */
final class StalledRecording {
    private static final int SILENCES = 2;

    private final ConsensusMembers members;
    private final AdaptiveTimeouts fit;
    private final Log errors;
    private long recorded = Long.MIN_VALUE;
    private long movedNs;
    private boolean isGivenUp;

    StalledRecording(final ConsensusMembers members, final AdaptiveTimeouts fit, final Log errors) {
        this.members = members;
        this.fit = fit;
        this.errors = errors;
    }

    /**
     * To be called while this site leads and no election is on.
     *
     * @param nowNs of the cluster's clock, by which members are heard.
     */
    void apply(final long nowNs) {
        final long position = members.own().logPosition();
        if (position != recorded || !isOutrun(position)) {
            recorded = position;
            movedNs = nowNs;
            isGivenUp = false;
        } else if (nowNs - movedNs >= SILENCES * fit.inForce().heartbeatTimeoutNs()) {
            giveUp(nowNs);
        }
    }

    /** In every duty cycle until the module looks, since each report of a follower is a sign of life again. */
    private void giveUp(final long nowNs) {
        members.stepDown(nowNs);
        if (!isGivenUp) {
            isGivenUp = true;
            errors.warn("this site's disk has recorded nothing for " + TimerProfile.millis(nowNs - movedNs)
                + " ms while other members made progress: the leader steps down");
        }
    }

    /** Whether enough members hold more than this one to go on without it. */
    private boolean isOutrun(final long position) {
        int ahead = 0;
        for (final ClusterMember member : members.all()) {
            ahead += member.logPosition() > position ? 1 : 0;
        }
        return ahead >= ClusterMember.quorumThreshold(members.all().length);
    }
}
