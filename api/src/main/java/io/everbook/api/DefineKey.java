package io.everbook.api;

import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.DefineKeyEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Defines an authentication key for a participant. The key is valid at every site from the next command on. An existing
 * key with the same name is replaced, and its connections are closed.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires a replicated exchange, logic version 3
 * and the SYSTEM role.
 */
public final class DefineKey extends Command<DefineKey> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineKeyEncoder encoder = new DefineKeyEncoder();
    private int participant;
    private String name = "";
    private String proof = "";
    private String networks = "";
    private int[] sessions = {};
    private int rights = KeyRight.TRADER.bit();
    private long expireTimeNs;

    /**
     * Creates the command with every field at its default.
     */
    public DefineKey() {
    }

    /**
     * Sets the participant.
     *
     * @param participant the participant id.
     * @return this.
     */
    public DefineKey participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Sets the key's name, which identifies the person or program that holds it.
     *
     * @param name up to 32 letters, digits and {@code . _ @ -}, starting with a letter or digit.
     * @return this.
     * @throws EverbookException if the name is too long or is not printable ASCII.
     */
    public DefineKey name(final String name) {
        this.name = FieldText.ascii("a key's name", name, DefineKeyEncoder.nameLength());
        return this;
    }

    /**
     * Sets the value against which the sites verify the holder's credentials.
     *
     * @param proof {@code ed25519:} followed by a public key, or the {@code pbkdf2:} digest of a secret; up to 128
     *     characters.
     * @return this.
     * @throws EverbookException if the value is too long or is not printable ASCII.
     */
    public DefineKey proof(final String proof) {
        this.proof = FieldText.ascii("a key's proof", proof, DefineKeyEncoder.proofLength());
        return this;
    }

    /**
     * Restricts the source addresses from which the key is accepted. By default there is no restriction.
     *
     * @param networks a comma-separated list such as {@code 10.20.0.0/16,10.9.0.7}; up to 128 characters.
     * @return this.
     * @throws EverbookException if the list is too long or is not printable ASCII.
     */
    public DefineKey networks(final String networks) {
        this.networks = FieldText.ascii("a key's list of networks", networks, DefineKeyEncoder.networksLength());
        return this;
    }

    /**
     * Restricts the key to certain sessions. By default it is authorised for all sessions of its participant.
     *
     * @param sessions up to 16 session ids.
     * @return this.
     * @throws EverbookException if there are more than 16.
     */
    public DefineKey sessions(final int... sessions) {
        if (sessions.length > DefineKeyEncoder.sessionsLength()) {
            throw new EverbookException(
                "a key can name at most " + DefineKeyEncoder.sessionsLength() + " sessions, but " + sessions.length
                + " were given");
        }
        this.sessions = sessions.clone();
        return this;
    }

    /**
     * Sets what the key is authorised for. The default is TRADER.
     *
     * @param rights at least one right.
     * @return this.
     */
    public DefineKey rights(final KeyRight... rights) {
        this.rights = KeyRight.bits(rights);
        return this;
    }

    /**
     * Sets the time at which the key expires and its connections are closed.
     *
     * @param expireTimeNs the engine time in nanoseconds since the Unix epoch, or 0, the default, for no expiry.
     * @return this.
     */
    public DefineKey expireTimeNs(final long expireTimeNs) {
        this.expireTimeNs = expireTimeNs;
        return this;
    }

    @Override
    public int templateId() {
        return DefineKeyEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineKeyEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .participant(participant).name(name).proof(proof).networks(networks).expireTimeNs(expireTimeNs);
        buffer.putByte(encoder.offset() + DefineKeyEncoder.rightsEncodingOffset(), (byte) rights);
        NamedFields.furtherRights(encoder, (short) (rights >>> Byte.SIZE));
        for (int i = 0; i < sessions.length; i++) {
            encoder.sessions(i, sessions[i]);
        }
    }

    @Override
    DefineKey self() {
        return this;
    }
}
