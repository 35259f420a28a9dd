package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RevokeKeyEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Revokes a key at every site and closes the connections that it authenticated. Each session's cancel-on-disconnect
 * setting determines what happens to its orders.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and the SYSTEM role.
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
     * @param participant the participant id.
     * @return this.
     */
    public RevokeKey participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Sets the name of the key to revoke.
     *
     * @param name up to 32 characters, or {@link ParticipantKey#CONFIGURED} for the key in the site configuration.
     * @return this.
     * @throws EverbookException if the name is too long or is not printable ASCII.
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
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).participant(participant).name(name);
    }

    @Override
    RevokeKey self() {
        return this;
    }
}
