package io.everbook.site.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.everbook.site.driver.CatchupEndpoint;

import java.util.concurrent.TimeUnit;

/**
 * Ends the catch-up of a site that returns to a leader under full load.
 *
 * <p>Aeron Cluster 1.51.0 ends it when the member reports the leader's newest position
 * ({@code ConsensusModuleAgent.trackCatchupCompletion}). While commands come without a pause, a report is always old by
 * the time it arrives, and the site would never be back. It listens to the log itself from when it comes near, so that
 * a while after that it needs the catch-up no more: the little that may lie between it asks of the log. No sooner: what
 * was sent before it listened reaches it by the catch-up alone. Consensus module's thread.
 */
public final class CatchupCompletion {
    /** Whoever said nothing for longer is away again. */
    private static final long HEARD_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** By then it listens to the log, and the catch-up has brought what was sent before. */
    private static final long LISTENING_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final ConsensusMembers members;
    /** Since when each one is near; 0: it isn't. */
    private long[] nearNs = {};

    CatchupCompletion(final ConsensusMembers members) {
        this.members = members;
    }

    /**
     * To be called while this site leads and no election is on.
     *
     * @param nowNs of the cluster's clock, by which members are heard.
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
        return nowNs - member.timeOfLastAppendPositionNs() < HEARD_NS
            && members.own().logPosition() - member.logPosition() < CatchupEndpoint.NEAR;
    }
}
