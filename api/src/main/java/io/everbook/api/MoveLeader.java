package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.MoveLeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Requests a switchover to another site. The leader hands over only if the target can take over immediately.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and the SYSTEM role.
 */
public final class MoveLeader extends Command<MoveLeader> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MoveLeaderEncoder encoder = new MoveLeaderEncoder();
    private int target;

    /**
     * Creates the command with every field at its default.
     */
    public MoveLeader() {
    }

    /**
     * Sets the site that should become the leader.
     *
     * @param target the site's member id.
     * @return this.
     */
    public MoveLeader target(final int target) {
        this.target = target;
        return this;
    }

    @Override
    public int templateId() {
        return MoveLeaderEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return MoveLeaderEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).target(target);
        return encoder.header();
    }

    @Override
    MoveLeader self() {
        return this;
    }
}
