package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RevokeKeyEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Ends a key at every site, and the connections that it opened. Their orders stay or go as on any lost connection.
 *
 * <p>Answered by CommandAccepted or CommandRejected. Needs several sites on logic version 3, and
 * the SYSTEM role.
 */
public final class RevokeKey extends Command<RevokeKey> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RevokeKeyEncoder encoder = new RevokeKeyEncoder();
    private int participant;
    private String name = "";

    /**
     * Creates the command with every field at its default.
     */
    public RevokeKey() {
    }

    /**
     * Sets the participant.
     *
     * @param participant its id.
     * @return this.
     */
    public RevokeKey participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Sets the key.
     *
     * @param name up to 32 characters; {@link ParticipantKey#CONFIGURED}: the line of the sites' configurations.
     * @return this.
     * @throws EverbookException if it is longer, or not ASCII.
     */
    public RevokeKey name(final String name) {
        this.name = FieldText.ascii("a key's name", name, RevokeKeyEncoder.nameLength());
        return this;
    }

    @Override
    public int templateId() {
        return RevokeKeyEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return RevokeKeyEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).participant(participant).name(name);
        return encoder.header();
    }

    @Override
    RevokeKey self() {
        return this;
    }
}
