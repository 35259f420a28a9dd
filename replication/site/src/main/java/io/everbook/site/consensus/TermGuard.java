package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.site.aeron.AeronField;

/**
 * Lets a leader count toward a commit only those parts of its members' logs that are copies of its own.
 *
 * <p>Aeron counts the position that a member reports, whichever term its log belongs to
 * ({@code ClusterMember.quorumPosition}). A former leader that returns with an uncommitted tail therefore seems to hold
 * records that it has never seen. The leader would apply them, and tell its followers to do so.
 *
 * <p>During the election, a log of an older term counts up to where that term ends in the leader's log, which is where
 * the member will truncate it. It cannot count as empty, because a follower may wait for a commit position before it
 * reports in the new term. After the election everything before the leader's term is committed, and only reports of
 * that term count.
 *
 * <p>Runs on the consensus module's thread, before each duty cycle and after each report.
 */
final class TermGuard {
    private final ConsensusMembers members;
    private final ConsensusModule.Context context;

    TermGuard(final ConsensusMembers members, final ConsensusModule.Context context) {
        this.members = members;
        this.context = context;
    }

    /** Lowers the positions that the members have reported. Call it from the moment this site has won a ballot. */
    void apply() {
        final Object election = members.election();
        final long term =
            election == null ? members.own().leadershipTermId() : AeronField.ELECTION_TERM.getLong(election);
        for (final ClusterMember member : members.all()) {
            if (member.id() != members.self() && member.leadershipTermId() != term) {
                final long shared = election == null ? 0 : endOf(member.leadershipTermId(), election);
                member.logPosition(Math.min(member.logPosition(), shared));
            }
        }
    }

    /** Where a term ends in this site's log; 0 if that is unknown. */
    private long endOf(final long term, final Object election) {
        final long lastTerm = AeronField.ELECTION_LOG_TERM.getLong(election);
        if (term == lastTerm) {
            return members.own().logPosition();
        }
        final RecordingLog.Entry next = term < lastTerm ? context.recordingLog().findTermEntry(term + 1) : null;
        return next == null ? 0 : next.termBaseLogPosition;
    }
}
