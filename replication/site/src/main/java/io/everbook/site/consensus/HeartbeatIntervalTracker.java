package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;

import java.util.concurrent.TimeUnit;

/**
 * Measures how long members were silent that live.
 *
 * <p>A leader hears its followers and they hear it, at every heartbeat interval at least; so what passes from one sign
 * of life to the next is a silence. It doesn't end with an election: a leader that was given up, or followers whom
 * theirs gave up, are heard again as they canvass, if they are alive. After that signs come as they will, until the
 * election is over; and so they do of a member that was away, until it has started and caught up. Consensus module's
 * thread.
 */
final class HeartbeatIntervalTracker {
    private static final long AWAY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETURNING_NS = TimeUnit.SECONDS.toNanos(10);

    private final ConsensusMembers members;
    private final AdaptiveTimeouts fit;
    /** When each was heard last; 0: nothing is expected of it. */
    private long[] heardNs = {};
    /** From when on each one's silences count. */
    private long[] countNs = {};

    HeartbeatIntervalTracker(final ConsensusMembers members, final AdaptiveTimeouts fit) {
        this.members = members;
        this.fit = fit;
    }

    /**
     * Looks at who was heard; to be called in every duty cycle.
     *
     * @param isSettled whether no election is on.
     * @param leads     whether this site leads then.
     */
    void listen(final boolean isSettled, final boolean leads) {
        final ClusterMember[] all = members.all();
        if (heardNs.length != all.length) {
            heardNs = new long[all.length];
            countNs = new long[all.length];
        }
        for (int i = 0; i < all.length; i++) {
            if (all[i].id() != members.self()) {
                hear(i, isSettled && !leads ? ofLeader(all[i]) : all[i].timeOfLastAppendPositionNs(), isSettled);
            }
        }
    }

    /** No silence counts before that time. */
    void countFrom(final long atNs) {
        for (int i = 0; i < countNs.length; i++) {
            countNs[i] = Math.max(countNs[i], atNs);
        }
    }

    private long ofLeader(final ClusterMember member) {
        return member.isLeader() ? members.leaderHeardNs() : 0;
    }

    private void hear(final int member, final long signNs, final boolean isSettled) {
        final long silenceNs = heardNs[member] > 0 ? signNs - heardNs[member] : 0;
        if (silenceNs > AWAY_NS) {
            countNs[member] = signNs + RETURNING_NS;
        } else if (silenceNs > 0 && signNs > countNs[member]) {
            fit.onSilence(silenceNs, signNs);
        }
        if (isSettled || silenceNs > 0) {
            heardNs[member] = isSettled ? signNs : 0;
        }
    }
}
