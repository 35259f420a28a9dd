package io.everbook.site.aeron.consensus;

import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

/**
 * Tracks the members that report being in a catch-up. The leader has no replay for one that restarted and joined what
 * was left of its previous replay. Runs on the consensus module's thread.
 */
final class CatchupReports {
    /** Aeron's {@code APPEND_POSITION_FLAG_CATCHUP}. */
    static final short FLAG = 1;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final AppendPositionDecoder append = new AppendPositionDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final IntHashSet members = new IntHashSet();

    /** Returns a handler that reads each consensus message and passes it on. */
    FragmentHandler before(final FragmentHandler next) {
        return (buffer, offset, length, header) -> {
            onMessage(buffer, offset);
            next.onFragment(buffer, offset, length, header);
        };
    }

    void onMessage(final DirectBuffer buffer, final int offset) {
        final int template = messageHeader.wrap(buffer, offset).templateId();
        if (template == CanvassPositionDecoder.TEMPLATE_ID) {
            members.remove(canvass.wrapAndApplyHeader(buffer, offset, messageHeader).followerMemberId());
        } else if (template == AppendPositionDecoder.TEMPLATE_ID) {
            if (append.wrapAndApplyHeader(buffer, offset, messageHeader).flags() == FLAG) {
                members.add(append.followerMemberId());
            } else {
                members.remove(append.followerMemberId());
            }
        }
    }

    boolean isCatchingUp(final int member) {
        return members.contains(member);
    }
}
