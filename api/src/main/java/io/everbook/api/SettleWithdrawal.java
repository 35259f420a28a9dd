package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SettleWithdrawalEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

/**
 * Reports that a claimed withdrawal was paid, or never will be (WDR-6).
 *
 * <p>The response is EntryApplied or CommandRejected. The command requires logic version 7 and the CUSTODY role.
 */
public final class SettleWithdrawal extends Command<SettleWithdrawal> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SettleWithdrawalEncoder encoder = new SettleWithdrawalEncoder();
    private long entry;
    private long claim;
    private Bytes32 reference = Bytes32.ZERO;
    private int channel;
    private boolean paid;

    /** Creates the command with every field at its default. */
    public SettleWithdrawal() {
    }

    /**
     * Sets the number of this entry in the wallet service's log.
     *
     * @param entry the number of this entry in the wallet service's log, from 1.
     * @return this.
     */
    public SettleWithdrawal entry(final long entry) {
        this.entry = entry;
        return this;
    }

    /**
     * Sets the entry number of the claim.
     *
     * @param claim the entry number of the claim.
     * @return this.
     */
    public SettleWithdrawal claim(final long claim) {
        this.claim = claim;
        return this;
    }

    /**
     * Sets the external reference.
     *
     * @param reference the external reference, such as a transaction hash.
     * @return this.
     */
    public SettleWithdrawal reference(final Bytes32 reference) {
        this.reference = Objects.requireNonNull(reference, "reference");
        return this;
    }

    /**
     * Sets the channel.
     *
     * @param channel the channel.
     * @return this.
     */
    public SettleWithdrawal channel(final int channel) {
        this.channel = channel;
        return this;
    }

    /**
     * Sets whether the withdrawal was paid.
     *
     * @param paid whether the withdrawal was paid.
     * @return this.
     */
    public SettleWithdrawal paid(final boolean paid) {
        this.paid = paid;
        return this;
    }

    @Override
    public int templateId() {
        return SettleWithdrawalEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SettleWithdrawalEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .entry(entry).claim(claim).channel(channel).paid((short) (paid ? 1 : 0));
        encoder.putReference(reference.word0(), reference.word1(), reference.word2(), reference.word3());
        return encoder.header();
    }

    @Override
    SettleWithdrawal self() {
        return this;
    }
}
