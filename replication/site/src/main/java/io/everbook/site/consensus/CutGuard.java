package io.everbook.site.consensus;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.logging.Log;
import org.agrona.DirectBuffer;

/**
 * Keeps a late word of a leader from cutting off of this site's log what may be committed.
 *
 * <p>A new leader tells the members again and again where its term begins, and who canvasses cuts its log there. Aeron
 * Cluster 1.51.0 does so whenever the message comes ({@code Election.onNewLeadershipTerm}). Where the log has overtaken
 * it, a follower records the term, has it committed, loses its leader, reads the message, and cuts the whole term off;
 * two that do so elect a leader without it. Reproduced by {@code LateTermTest}. So nothing is cut for the term that the
 * log is of, nor for one before the newest that this site has heard of. Consensus module's thread.
 */
final class CutGuard implements FragmentHandler {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder told = new NewLeadershipTermDecoder();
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
            newest = Math.max(newest, told.wrapAndApplyHeader(buffer, offset, messageHeader).leadershipTermId());
            if (isLate() && cuts()) {
                warn();
                return;
            }
        }
        module.onFragment(buffer, offset, length, header);
    }

    private boolean isLate() {
        return told.leadershipTermId() == told.logLeadershipTermId() || told.leadershipTermId() < newest;
    }

    private boolean cuts() {
        return told.nextTermBaseLogPosition() != AeronArchive.NULL_POSITION
            && told.nextTermBaseLogPosition() < members.own().logPosition();
    }

    private void warn() {
        if (warnedOf != told.leadershipTermId()) {
            warnedOf = told.leadershipTermId();
            errors.warn("member " + told.leaderMemberId() + " announced term " + warnedOf + " too late: the log is not"
                + " truncated at " + told.nextTermBaseLogPosition());
        }
    }
}
