package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.site.aeron.AeronField;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ends a leadership that Aeron would continue, on both sides. Runs on the consensus module's thread.
 *
 * <p>A leader or winner that resigns canvasses once, and then neither sends nor reads consensus messages, so its
 * followers lose it whatever its state. It starts an election at its next check of the followers or at the next
 * message, whichever Aeron allows first. A replay of its log is allowed to finish.
 *
 * <p>A follower that sees its leader canvass knows that the term is over. Aeron would wait for the heartbeat timeout.
 */
final class LeaderExit {
    private static final int MESSAGE_LENGTH = 64;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[MESSAGE_LENGTH]);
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
            } else if (members.election() == null) {
                // During a snapshot, Aeron checks no follower, but a request for votes in a newer term ends any state.
                final RequestVoteEncoder request = new RequestVoteEncoder()
                    .wrapAndApplyHeader(out, 0, new MessageHeaderEncoder()).candidateTermId(members.term() + 1);
                module.onFragment(out, 0, request.limit(), header);
            } else if (!hasRestarted && AeronField.ELECTION_REPLAY.get(members.election()) == null) {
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
                if (resigns && present != null) {
                    present.offer(out, 0, encodeCanvass());
                }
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

    /** It names no log, so nobody counts on this member's vote. */
    private int encodeCanvass() {
        return new CanvassPositionEncoder().wrapAndApplyHeader(out, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(Aeron.NULL_VALUE).logPosition(Aeron.NULL_VALUE).leadershipTermId(members.term())
            .followerMemberId(members.self()).protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .limit();
    }

    private void observe(final DirectBuffer buffer, final int offset) {
        if (messageHeader.wrap(buffer, offset).templateId() == CanvassPositionDecoder.TEMPLATE_ID) {
            canvass.wrapAndApplyHeader(buffer, offset, messageHeader);
            hasLeaderLeft |=
                canvass.followerMemberId() == members.followed() && canvass.leadershipTermId() >= members.term();
        }
    }
}
