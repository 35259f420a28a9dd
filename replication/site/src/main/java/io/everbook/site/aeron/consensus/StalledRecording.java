package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.everbook.logging.Log;
import io.everbook.site.TimerProfile;

/**
 * Makes a leader step down if its disk has stalled while enough other members continue to record.
 *
 * <p>Aeron Cluster commits only what the leader has recorded ({@code quorumPositionBoundedByLeaderLog}), but heartbeats
 * do not depend on the disk. Such a leader would neither respond to clients nor be replaced. It waits for twice the
 * heartbeat timeout, since an election also costs time. It then marks its followers as timed out, which starts an
 * election that a follower wins with its longer log. Runs on the consensus module's thread.
 */
final class StalledRecording {
    private static final int HEARTBEAT_TIMEOUTS = 2;

    private final ConsensusMembers members;
    private final AdaptiveTimeouts timeouts;
    private final Log errors;
    private long recorded = Long.MIN_VALUE;
    private long movedNs;
    private boolean isGivenUp;

    StalledRecording(final ConsensusMembers members, final AdaptiveTimeouts timeouts, final Log errors) {
        this.members = members;
        this.timeouts = timeouts;
        this.errors = errors;
    }

    /**
     * Call it while this site is the leader and no election is in progress.
     *
     * @param nowNs the time of the cluster's clock.
     */
    void apply(final long nowNs) {
        final long position = members.own().logPosition();
        if (position != recorded || !isOutrun(position)) {
            recorded = position;
            movedNs = nowNs;
            isGivenUp = false;
        } else if (nowNs - movedNs >= HEARTBEAT_TIMEOUTS * timeouts.inForce().heartbeatTimeoutNs()) {
            giveUp(nowNs);
        }
    }

    /** Repeated in every duty cycle until the election starts, because each follower's report resets its timeout. */
    private void giveUp(final long nowNs) {
        members.stepDown(nowNs);
        if (!isGivenUp) {
            isGivenUp = true;
            errors.warn("this site's disk has recorded nothing for " + TimerProfile.millis(nowNs - movedNs)
                + " ms while other members made progress: the leader steps down");
        }
    }

    /** Whether enough members are ahead of this one to continue without it. */
    private boolean isOutrun(final long position) {
        int ahead = 0;
        for (final ClusterMember member : members.all()) {
            ahead += member.logPosition() > position ? 1 : 0;
        }
        return ahead >= ClusterMember.quorumThreshold(members.all().length);
    }
}
