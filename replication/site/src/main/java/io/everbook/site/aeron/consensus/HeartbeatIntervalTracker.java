package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;

import java.util.concurrent.TimeUnit;

/**
 * Measures the intervals between the heartbeats of live members.
 *
 * <p>The leader and its followers exchange a message at least once per heartbeat interval. A measurement continues into
 * an election, because a member that was wrongly considered lost shows up again when it canvasses. Later messages are
 * irregular and are ignored until the election ends, as are those of a returning member until it has caught up. Runs on
 * the consensus module's thread.
 */
final class HeartbeatIntervalTracker {
    private static final long AWAY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETURNING_NS = TimeUnit.SECONDS.toNanos(10);

    private final ConsensusMembers members;
    private final AdaptiveTimeouts timeouts;
    /** The time of each member's last message, or 0 if none is expected. */
    private long[] receivedNs = {};
    /** The time from which each member's intervals are measured. */
    private long[] countNs = {};

    HeartbeatIntervalTracker(final ConsensusMembers members, final AdaptiveTimeouts timeouts) {
        this.members = members;
        this.timeouts = timeouts;
    }

    /**
     * Samples the heartbeat times. Call it in every duty cycle.
     *
     * @param isSettled whether no election is on.
     * @param leads whether this site leads then.
     */
    void listen(final boolean isSettled, final boolean leads) {
        final ClusterMember[] all = members.all();
        if (receivedNs.length != all.length) {
            receivedNs = new long[all.length];
            countNs = new long[all.length];
        }
        for (int i = 0; i < all.length; i++) {
            if (all[i].id() != members.self()) {
                onMessage(i, isSettled && !leads ? ofLeader(all[i]) : all[i].timeOfLastAppendPositionNs(), isSettled);
            }
        }
    }

    /** Ignores intervals before the given time. */
    void countFrom(final long atNs) {
        for (int i = 0; i < countNs.length; i++) {
            countNs[i] = Math.max(countNs[i], atNs);
        }
    }

    private long ofLeader(final ClusterMember member) {
        return member.isLeader() ? members.leaderHeartbeatNs() : 0;
    }

    private void onMessage(final int member, final long signNs, final boolean isSettled) {
        final long silenceNs = receivedNs[member] > 0 ? signNs - receivedNs[member] : 0;
        if (silenceNs > AWAY_NS) {
            countNs[member] = signNs + RETURNING_NS;
        } else if (silenceNs > 0 && signNs > countNs[member]) {
            timeouts.onHeartbeatInterval(silenceNs, signNs);
        }
        if (isSettled || silenceNs > 0) {
            receivedNs[member] = isSettled ? signNs : 0;
        }
    }
}
