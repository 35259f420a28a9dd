package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.everbook.site.aeron.driver.CatchupEndpoint;

import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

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
    /** Both times grow by so many round trips, which a retransmission or a new stream can take. */
    private static final int ROUND_TRIPS = 3;

    private final ConsensusMembers members;
    private Progress[] progress = {};

    private static final class Progress {
        /** When the member came close to the leader's position, or 0 if it is not close. */
        private long nearNs;
        private long sampledNs;
        private long sampledPosition;
        /** The leader's position one or two round trips ago. No report can be more recent than a round trip. */
        private long reachablePosition;
    }

    CatchupCompletion(final ConsensusMembers members) {
        this.members = members;
    }

    /**
     * Call it while this site is the leader and no election is in progress.
     *
     * @param nowNs the time of the cluster's clock.
     * @param roundTripsNs returns the round trip to a member.
     */
    void apply(final long nowNs, final IntToLongFunction roundTripsNs) {
        final ClusterMember[] all = members.all();
        if (progress.length != all.length) {
            progress = new Progress[all.length];
        }
        for (int i = 0; i < all.length; i++) {
            if (all[i].catchupReplaySessionId() == Aeron.NULL_VALUE && !members.catchups().isCatchingUp(all[i].id())) {
                progress[i] = null;
            } else {
                progress[i] = progress[i] == null ? new Progress() : progress[i];
                apply(all[i], progress[i], roundTripsNs.applyAsLong(all[i].id()), nowNs);
            }
        }
    }

    private void apply(final ClusterMember member, final Progress its, final long roundTripNs, final long nowNs) {
        if (nowNs - its.sampledNs >= roundTripNs) {
            final long position = members.own().logPosition();
            its.reachablePosition = its.sampledNs == 0 ? position : its.sampledPosition;
            its.sampledPosition = position;
            its.sampledNs = nowNs;
        }
        final long forDistanceNs = ROUND_TRIPS * roundTripNs;
        if (nowNs - member.timeOfLastAppendPositionNs() >= ABSENCE_TIMEOUT_NS + forDistanceNs
            || its.reachablePosition - member.logPosition() >= CatchupEndpoint.NEAR) {
            its.nearNs = 0;
        } else if (its.nearNs == 0) {
            its.nearNs = nowNs;
        } else if (nowNs - its.nearNs >= LISTENING_NS + forDistanceNs) {
            members.endCatchup(member);
            its.nearNs = 0;
        }
    }
}
