package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.everbook.site.aeron.AeronField;

/**
 * Lets a leader count toward a commit only the logs that bear its own term; see {@link LogTerm}.
 *
 * <p>Aeron counts the position that a member reports, whichever term its log belongs to
 * ({@code ClusterMember.quorumPosition}). A former leader that returns with an uncommitted tail therefore seems to hold
 * records that it has never seen. The leader would apply them, and tell its followers to do so.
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

    /**
     * Discards the reports of other terms, unless an election has nothing left to commit. Call it from the moment this
     * site has won a ballot.
     */
    void apply() {
        final Object election = members.election();
        if (election != null
            && context.commitPositionCounter().getPlain() >= AeronField.ELECTION_APPEND_POSITION.getLong(election)) {
            return;
        }
        final long term =
            election == null ? members.own().leadershipTermId() : AeronField.ELECTION_TERM.getLong(election);
        for (final ClusterMember member : members.all()) {
            if (member.id() != members.self() && member.leadershipTermId() != term) {
                member.logPosition(0);
            }
        }
    }
}
