package io.everbook.site.aeron.consensus;

import io.aeron.ExclusivePublication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.site.aeron.AeronField;
import org.agrona.DirectBuffer;

/**
 * Ends a leadership that Aeron would continue, on both sides. Runs on the consensus module's thread.
 *
 * <p>A leader or winner that resigns neither sends nor reads consensus messages, so its followers lose it whatever its
 * state. It starts an election as soon as Aeron allows: a leader at its next check of the followers, and a winner at
 * the next message, unless it is replaying its log.
 *
 * <p>A follower that sees its leader canvass knows that the term is over. Aeron would wait for the heartbeat timeout.
 */
final class LeaderExit {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final ConsensusMembers members;
    /** The streams to the members while this one resigns, and otherwise null. */
    private ExclusivePublication[] withheld;
    private boolean hasRestarted;
    private boolean hasLeaderLeft;

    LeaderExit(final ConsensusMembers members) {
        this.members = members;
    }

    /** Returns the handler to install in front of the module's. */
    FragmentHandler before(final FragmentHandler module) {
        return (buffer, offset, length, header) -> {
            if (withheld == null) {
                observe(buffer, offset);
                module.onFragment(buffer, offset, length, header);
            } else if (!hasRestarted && members.election() != null
                && AeronField.ELECTION_REPLAY.get(members.election()) == null) {
                hasRestarted = true;
                throw new ClusterEvent("the election restarts: its winner steps aside");
            }
        };
    }

    /** Begins, continues or ends this member's resignation. Call it in every duty cycle. */
    void resign(final boolean resigns, final long nowNs) {
        final ClusterMember[] all = members.all();
        if (resigns != (withheld != null)) {
            final ExclusivePublication[] streams = resigns ? new ExclusivePublication[all.length] : withheld;
            for (int i = 0; i < all.length; i++) {
                final ExclusivePublication present = all[i].publication();
                all[i].publication(streams[i]);
                streams[i] = present;
            }
            withheld = resigns ? streams : null;
            hasRestarted = false;
        }
        if (resigns) {
            members.stepDown(nowNs);
        }
    }

    /** Whether the member that this one follows has canvassed since it won. */
    boolean hasLeaderLeft() {
        hasLeaderLeft = hasLeaderLeft && members.followed() >= 0;
        return hasLeaderLeft;
    }

    private void observe(final DirectBuffer buffer, final int offset) {
        if (messageHeader.wrap(buffer, offset).templateId() == CanvassPositionDecoder.TEMPLATE_ID) {
            canvass.wrapAndApplyHeader(buffer, offset, messageHeader);
            hasLeaderLeft |=
                canvass.followerMemberId() == members.followed() && canvass.leadershipTermId() >= members.term();
        }
    }
}
