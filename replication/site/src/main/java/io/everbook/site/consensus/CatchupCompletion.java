package io.everbook.site.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.everbook.site.driver.CatchupEndpoint;

import java.util.concurrent.TimeUnit;

/**
 * Completes the catch-up of a member that rejoins a leader under full load.
 *
 * <p>Aeron Cluster 1.51.0 ends a catch-up when the member reports the leader's latest position
 * ({@code ConsensusModuleAgent.trackCatchupCompletion}). Under continuous load every report is out of date on arrival,
 * so the catch-up would never end. The member joins the live log when it is close, and this class ends the catch-up a
 * short time later; retransmission fills any remaining gap. It must not end earlier, because only the catch-up delivers
 * what was sent before the member joined. Runs on the consensus module's thread.
 */
public final class CatchupCompletion {
    /** A member that sends nothing for longer is considered absent again. */
    private static final long ABSENCE_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The time for the member to join the live log, and for the catch-up to deliver everything before it. */
    private static final long LISTENING_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final ConsensusMembers members;
    /** When each member came close to the leader's position, or 0 if it is not close. */
    private long[] nearNs = {};

    CatchupCompletion(final ConsensusMembers members) {
        this.members = members;
    }

    /**
     * Call it while this site is the leader and no election is in progress.
     *
     * @param nowNs the time of the cluster's clock.
     */
    void apply(final long nowNs) {
        final ClusterMember[] all = members.all();
        if (nearNs.length != all.length) {
            nearNs = new long[all.length];
        }
        for (int i = 0; i < all.length; i++) {
            if (all[i].catchupReplaySessionId() == Aeron.NULL_VALUE || !isNear(all[i], nowNs)) {
                nearNs[i] = 0;
            } else if (nearNs[i] == 0) {
                nearNs[i] = nowNs;
            } else if (nowNs - nearNs[i] >= LISTENING_NS) {
                members.endCatchup(all[i]);
            }
        }
    }

    private boolean isNear(final ClusterMember member, final long nowNs) {
        return nowNs - member.timeOfLastAppendPositionNs() < ABSENCE_TIMEOUT_NS
            && members.own().logPosition() - member.logPosition() < CatchupEndpoint.NEAR;
    }
}
