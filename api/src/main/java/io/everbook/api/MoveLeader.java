package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.MoveLeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Asks the leader of several sites to hand over. It does so if the other site can take over at once.
 *
 * <p>Answered by CommandAccepted or CommandRejected. Needs several sites on logic version 3, and
 * the SYSTEM role.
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
     * Sets the site that is to lead.
     *
     * @param target its id among the members.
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
