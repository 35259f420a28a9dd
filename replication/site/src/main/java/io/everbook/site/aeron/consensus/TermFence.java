package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.site.aeron.AeronField;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies two of Raft's rules on terms to the messages that a member receives during an election. Aeron omits both.
 *
 * <ul>
 * <li>A member that has voted in a term, or accepted its leader, follows no leader of an older term. Otherwise that
 *     leader could commit records with its help which the newer leader truncates. The older leader is told of the
 *     newer term, and steps down.
 * <li>A commit position applies to the log of its own term. Aeron compares only the leader's id, so a follower would
 *     apply a tail that its leader has lost between two of its terms. The election restarts instead.
 * </ul>
 *
 * <p>Aeron also stores the term of a ballot that the member has lost or refused. That term binds nobody, but after a
 * restart it would count as a vote and depose a healthy leader, so it is taken back. A leader that is told of a newer
 * term moves on to it, whereas Aeron would approach it by one term in each election.
 *
 * <p>Runs on the consensus module's thread.
 */
final class TermFence implements FragmentHandler {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final UnsafeBuffer replyBuffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + CommitPositionEncoder.BLOCK_LENGTH]);
    private final CommitPositionEncoder reply =
        new CommitPositionEncoder().wrapAndApplyHeader(replyBuffer, 0, new MessageHeaderEncoder());
    private final ConsensusMembers members;
    private final ConsensusModule.Context context;
    private final LogTerm logTerm;
    private final FragmentHandler module;
    private long currentTerm;

    TermFence(
        final ConsensusMembers members, final ConsensusModule.Context context, final LogTerm logTerm,
        final FragmentHandler module) {
        this.logTerm = logTerm;
        this.members = members;
        this.context = context;
        this.module = module;
        // Aeron stores the term of the last ballot but not the vote, so after a restart the vote counts as granted.
        currentTerm = storedTerm();
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (messageHeader.wrap(buffer, offset).templateId() == CommitPositionDecoder.TEMPLATE_ID) {
            skipOlderTerms(commit.wrapAndApplyHeader(buffer, offset, messageHeader));
        }
        final Object election = members.election();
        if (election == null) {
            module.onFragment(buffer, offset, length, header);
            return;
        }
        trackTerm(election);
        final boolean isAdmitted = switch (messageHeader.templateId()) {
            case NewLeadershipTermDecoder.TEMPLATE_ID ->
                admits(newTerm.wrapAndApplyHeader(buffer, offset, messageHeader));
            case CommitPositionDecoder.TEMPLATE_ID -> admits(commit, election);
            default -> true;
        };
        if (isAdmitted) {
            final long before = state();
            module.onFragment(buffer, offset, length, header);
            trackTerm(election);
            if (state() != before && messageHeader.templateId() == NewLeadershipTermDecoder.TEMPLATE_ID) {
                logTerm.onAnnouncement(election, state(), newTerm.commitPosition());
            }
            if (state() != ElectionState.CANDIDATE_BALLOT.code() && storedTerm() > currentTerm) {
                store(currentTerm);
            }
        }
    }

    /** The member can still vote, or request votes, in the newer term itself. */
    private void skipOlderTerms(final CommitPositionDecoder message) {
        if (message.logPosition() == 0 && message.leadershipTermId() - 1 > currentTerm) {
            currentTerm = message.leadershipTermId() - 1;
            store(Math.max(currentTerm, storedTerm()));
        }
    }

    private long storedTerm() {
        return context.nodeStateFile().candidateTerm().candidateTermId();
    }

    private void store(final long term) {
        final NodeStateFile file = context.nodeStateFile();
        file.updateCandidateTermId(term, file.candidateTerm().logPosition(), context.epochClock().time());
    }

    private void trackTerm(final Object election) {
        final boolean hasVoted = state() == ElectionState.FOLLOWER_BALLOT.code();
        currentTerm = Math.max(currentTerm,
            (hasVoted ? AeronField.ELECTION_CANDIDATE_TERM : AeronField.ELECTION_TERM).getLong(election));
    }

    private boolean admits(final NewLeadershipTermDecoder message) {
        final boolean isStale = message.leadershipTermId() < currentTerm;
        if (isStale && state() == ElectionState.CANVASS.code()) {
            depose(ClusterMember.findMember(members.all(), message.leaderMemberId()));
        }
        return !isStale;
    }

    /** Position 0 commits nothing. A lost reply is repeated, because a leader answers every canvass. */
    private void depose(final ClusterMember leader) {
        if (leader != null && leader.publication() != null) {
            reply.leadershipTermId(currentTerm).logPosition(0).leaderMemberId(members.self());
            leader.publication().offer(replyBuffer);
        }
    }

    /** A replay of committed records is allowed to finish first; the sender repeats its message. */
    private boolean admits(final CommitPositionDecoder message, final Object election) {
        final boolean hasLeader = state() > ElectionState.FOLLOWER_BALLOT.code();
        if (!hasLeader || message.leadershipTermId() <= AeronField.ELECTION_TERM.getLong(election)) {
            return true;
        }
        if (AeronField.ELECTION_REPLAY.get(election) == null) {
            throw new ClusterEvent("the election restarts: member " + message.leaderMemberId()
                + " is in the newer term " + message.leadershipTermId());
        }
        return false;
    }

    private long state() {
        return context.electionStateCounter().getPlain();
    }
}
