package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetQuotaEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Bounds what a participant may ask of the sites, in place of the bounds that it had. The operator has none.
 *
 * <p>Answered by CommandAccepted or CommandRejected. Needs several sites on logic version 3, and
 * the SYSTEM role.
 */
public final class SetQuota extends Command<SetQuota> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetQuotaEncoder encoder = new SetQuotaEncoder();
    private int participant;
    private int connections;
    private int messages;
    private int questions;

    /**
     * Creates the command with every field at its default.
     */
    public SetQuota() {
    }

    /**
     * Sets the participant.
     *
     * @param participant its id.
     * @return this.
     */
    public SetQuota participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Sets how many connections it may have; a further one is refused.
     *
     * @param connections at once; 0, the default: no limit.
     * @return this.
     */
    public SetQuota connections(final int connections) {
        this.connections = connections;
        return this;
    }

    /**
     * Sets how many commands all its connections may send; one that sends more is closed.
     *
     * @param messages a second; 0, the default: no limit.
     * @return this.
     */
    public SetQuota messages(final int messages) {
        this.messages = messages;
        return this;
    }

    /**
     * Sets how often it may ask a site for missed events, for outcomes and for drop copies; more isn't answered.
     *
     * @param questions a second, of each of the three; 0, the default: no limit.
     * @return this.
     */
    public SetQuota questions(final int questions) {
        this.questions = questions;
        return this;
    }

    @Override
    public int templateId() {
        return SetQuotaEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetQuotaEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .participant(participant).connections(connections).messages(messages).questions(questions);
        return encoder.header();
    }

    @Override
    SetQuota self() {
        return this;
    }
}
