package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.DefineKeyEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Gives a participant a key, in force at every site from the next command on. One of the same name is replaced, and its
 * connections end.
 *
 * <p>Answered by CommandAccepted or CommandRejected. Needs several sites on logic version 3, and
 * the SYSTEM role.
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
     * @param participant its id.
     * @return this.
     */
    public DefineKey participant(final int participant) {
        this.participant = participant;
        return this;
    }

    /**
     * Sets who holds it, a person or a program.
     *
     * @param name up to 32 letters, digits and {@code . _ @ -}, a letter or digit first.
     * @return this.
     * @throws EverbookException if it is longer, or not ASCII.
     */
    public DefineKey name(final String name) {
        this.name = FieldText.ascii("a key's name", name, DefineKeyEncoder.nameLength());
        return this;
    }

    /**
     * Sets what sites know it by.
     *
     * @param proof {@code ed25519:} and a public key, or the {@code pbkdf2:} digest of a secret; up to 128 characters.
     * @return this.
     * @throws EverbookException if it is longer, or not ASCII.
     */
    public DefineKey proof(final String proof) {
        this.proof = FieldText.ascii("a key's proof", proof, DefineKeyEncoder.proofLength());
        return this;
    }

    /**
     * Sets from where it is taken; from anywhere unless set.
     *
     * @param networks such as {@code 10.20.0.0/16,10.9.0.7}; up to 128 characters.
     * @return this.
     * @throws EverbookException if it is longer, or not ASCII.
     */
    public DefineKey networks(final String networks) {
        this.networks = FieldText.ascii("a key's list of networks", networks, DefineKeyEncoder.networksLength());
        return this;
    }

    /**
     * Sets the only sessions that it opens; all of its participant unless set.
     *
     * @param sessions up to 16.
     * @return this.
     * @throws EverbookException if there are more.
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
     * Sets what it opens; TRADER unless set.
     *
     * @param rights at least one.
     * @return this.
     */
    public DefineKey rights(final KeyRight... rights) {
        this.rights = KeyRight.bits(rights);
        return this;
    }

    /**
     * Sets from when on it opens nothing; its connections end then.
     *
     * @param expireTimeNs engine time; 0, the default: never.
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
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .participant(participant).name(name).proof(proof).networks(networks).expireTimeNs(expireTimeNs);
        buffer.putByte(encoder.offset() + DefineKeyEncoder.rightsEncodingOffset(), (byte) rights);
        for (int i = 0; i < sessions.length; i++) {
            encoder.sessions(i, sessions[i]);
        }
        return encoder.header();
    }

    @Override
    DefineKey self() {
        return this;
    }
}
