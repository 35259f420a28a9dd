package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.TransferEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;
import java.util.UUID;

/**
 * Moves available money between two accounts exactly once (TRF-1).
 *
 * <p>The response is TransferBooked or CommandRejected. The command requires logic version 7 and the WITHDRAW or SYSTEM
 * role.
 */
public final class Transfer extends Command<Transfer> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final TransferEncoder encoder = new TransferEncoder();
    private UUID requestId = new UUID(0, 0);
    private long amount;
    private int fromAccount;
    private int toAccount;
    private int asset;

    /** Creates the command with every field at its default. */
    public Transfer() {
    }

    /**
     * Sets the id that the requester chose.
     *
     * @param requestId the id that the requester chose, which must not be zero.
     * @return this.
     */
    public Transfer requestId(final UUID requestId) {
        this.requestId = Objects.requireNonNull(requestId, "requestId");
        return this;
    }

    /**
     * Sets the amount in the asset's units.
     *
     * @param amount the amount in the asset's units, above 0.
     * @return this.
     */
    public Transfer amount(final long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Sets the account to debit.
     *
     * @param fromAccount the account to debit.
     * @return this.
     */
    public Transfer fromAccount(final int fromAccount) {
        this.fromAccount = fromAccount;
        return this;
    }

    /**
     * Sets the account to credit.
     *
     * @param toAccount the account to credit.
     * @return this.
     */
    public Transfer toAccount(final int toAccount) {
        this.toAccount = toAccount;
        return this;
    }

    /**
     * Sets the asset.
     *
     * @param asset the asset.
     * @return this.
     */
    public Transfer asset(final int asset) {
        this.asset = asset;
        return this;
    }

    @Override
    public int templateId() {
        return TransferEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return TransferEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .amount(amount).fromAccount(fromAccount).toAccount(toAccount).asset(asset);
        encoder.requestId().high(requestId.getMostSignificantBits()).low(requestId.getLeastSignificantBits());
        return encoder.header();
    }

    @Override
    Transfer self() {
        return this;
    }
}
