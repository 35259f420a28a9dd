package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.logging.Log;
import org.agrona.DirectBuffer;

/**
 * Prevents a delayed {@code NewLeadershipTerm} message from truncating entries that may be committed.
 *
 * <p>A new leader repeatedly announces where its term starts, and a canvassing member truncates its log there. Aeron
 * Cluster 1.51.0 does so whenever the message arrives ({@code Election.onNewLeadershipTerm}). A follower can therefore
 * record and commit entries of the term, lose its leader, read the delayed message and truncate the whole term. Two
 * such followers elect a leader without those entries; {@code LateTermTest} reproduces this. The guard allows no
 * truncation for the term that the log is already in, or for a term older than the newest seen. Runs on the consensus
 * module's thread.
 */
final class CutGuard implements FragmentHandler {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final ConsensusMembers members;
    private final FragmentHandler module;
    private final Log errors;
    private long newest = Aeron.NULL_VALUE;
    private long warnedOf = Aeron.NULL_VALUE;

    CutGuard(final ConsensusMembers members, final FragmentHandler module, final Log errors) {
        this.members = members;
        this.module = module;
        this.errors = errors;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (messageHeader.wrap(buffer, offset).templateId() == NewLeadershipTermDecoder.TEMPLATE_ID) {
            newest = Math.max(newest, newTerm.wrapAndApplyHeader(buffer, offset, messageHeader).leadershipTermId());
            if (isLate() && cuts()) {
                warn();
                return;
            }
        }
        module.onFragment(buffer, offset, length, header);
    }

    private boolean isLate() {
        return newTerm.leadershipTermId() == newTerm.logLeadershipTermId() || newTerm.leadershipTermId() < newest;
    }

    private boolean cuts() {
        return newTerm.nextTermBaseLogPosition() != AeronArchive.NULL_POSITION
            && newTerm.nextTermBaseLogPosition() < members.own().logPosition();
    }

    private void warn() {
        if (warnedOf != newTerm.leadershipTermId()) {
            warnedOf = newTerm.leadershipTermId();
            errors.warn("member " + newTerm.leaderMemberId() + " announced term " + warnedOf
                + " too late: the log is not truncated at " + newTerm.nextTermBaseLogPosition());
        }
    }
}
