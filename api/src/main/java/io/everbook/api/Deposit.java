package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.DepositEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

/**
 * Credits a deposit exactly once (DEP-1).
 *
 * <p>The response is EntryApplied or CommandRejected. The command requires logic version 7 and the CUSTODY role.
 */
public final class Deposit extends Command<Deposit> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DepositEncoder encoder = new DepositEncoder();
    private long entry;
    private long amount;
    private Bytes32 reference = Bytes32.ZERO;
    private int channel;
    private int account;
    private int asset;

    /** Creates the command with every field at its default. */
    public Deposit() {
    }

    /**
     * Sets the number of this entry in the wallet service's log.
     *
     * @param entry the number of this entry in the wallet service's log, from 1.
     * @return this.
     */
    public Deposit entry(final long entry) {
        this.entry = entry;
        return this;
    }

    /**
     * Sets the amount in the asset's units.
     *
     * @param amount the amount in the asset's units, above 0.
     * @return this.
     */
    public Deposit amount(final long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Sets the external reference.
     *
     * @param reference the external reference, such as a transaction hash.
     * @return this.
     */
    public Deposit reference(final Bytes32 reference) {
        this.reference = Objects.requireNonNull(reference, "reference");
        return this;
    }

    /**
     * Sets the channel.
     *
     * @param channel the channel.
     * @return this.
     */
    public Deposit channel(final int channel) {
        this.channel = channel;
        return this;
    }

    /**
     * Sets the account.
     *
     * @param account the account.
     * @return this.
     */
    public Deposit account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the asset.
     *
     * @param asset the asset.
     * @return this.
     */
    public Deposit asset(final int asset) {
        this.asset = asset;
        return this;
    }

    @Override
    public int templateId() {
        return DepositEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DepositEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .entry(entry).amount(amount).channel(channel).account(account).asset(asset);
        encoder.putReference(reference.word0(), reference.word1(), reference.word2(), reference.word3());
        return encoder.header();
    }

    @Override
    Deposit self() {
        return this;
    }
}
