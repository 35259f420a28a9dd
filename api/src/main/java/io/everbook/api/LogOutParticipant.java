package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.LogOutParticipantEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Closes all connections of a participant, except the one that sends this command. The participant's keys remain valid,
 * so it can log on again.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and the MARKET_OPS or SYSTEM role.
 */
public final class LogOutParticipant extends Command<LogOutParticipant> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final LogOutParticipantEncoder encoder = new LogOutParticipantEncoder();
    private int participant;

    /**
     * Creates the command with every field at its default.
     */
    public LogOutParticipant() {
    }

    /**
     * Sets the participant.
     *
     * @param participant the participant id.
     * @return this.
     */
    public LogOutParticipant participant(final int participant) {
        this.participant = participant;
        return this;
    }

    @Override
    public int templateId() {
        return LogOutParticipantEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return LogOutParticipantEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).participant(participant);
        return encoder.header();
    }

    @Override
    LogOutParticipant self() {
        return this;
    }
}
