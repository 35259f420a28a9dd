package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetQuotaEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Replaces a participant's connection and rate limits. The operator is not subject to a quota.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and the SYSTEM role.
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
     * @param participant the participant id.
     * @return this.
     */
    public SetQuota participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Limits the participant's concurrent connections. Further connections are refused.
     *
     * @param connections the maximum number, or 0, the default, for no limit.
     * @return this.
     */
    public SetQuota connections(final int connections) {
        this.connections = connections;
        return this;
    }

    /**
     * Limits the total command rate of the participant's connections. A connection that exceeds it is closed.
     *
     * @param messages the commands per second, or 0, the default, for no limit.
     * @return this.
     */
    public SetQuota messages(final int messages) {
        this.messages = messages;
        return this;
    }

    /**
     * Limits the rate of the participant's requests to a site for missed events, outcomes and drop copies. Requests
     * above the limit receive no response.
     *
     * @param questions the requests per second for each of the three kinds, or 0, the default, for no limit.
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
