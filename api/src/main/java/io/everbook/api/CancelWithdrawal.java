package io.everbook.api;

import io.everbook.protocol.CancelWithdrawalEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;
import java.util.UUID;

/**
 * Cancels a withdrawal that is not committed yet (WDR-2).
 *
 * <p>The response is WithdrawalUpdated or CommandRejected. The command requires logic version 7 and the WITHDRAW,
 * CUSTODY or SYSTEM role.
 */
public final class CancelWithdrawal extends Command<CancelWithdrawal> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CancelWithdrawalEncoder encoder = new CancelWithdrawalEncoder();
    private UUID requestId = new UUID(0, 0);
    private int account;

    /** Creates the command with every field at its default. */
    public CancelWithdrawal() {
    }

    /**
     * Sets the id that the requester chose.
     *
     * @param requestId the id that the requester chose, which must not be zero.
     * @return this.
     */
    public CancelWithdrawal requestId(final UUID requestId) {
        this.requestId = Objects.requireNonNull(requestId, "requestId");
        return this;
    }

    /**
     * Sets the account.
     *
     * @param account the account.
     * @return this.
     */
    public CancelWithdrawal account(final int account) {
        this.account = account;
        return this;
    }

    @Override
    public int templateId() {
        return CancelWithdrawalEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return CancelWithdrawalEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).account(account);
        encoder.requestId().high(requestId.getMostSignificantBits()).low(requestId.getLeastSignificantBits());
        return encoder.header();
    }

    @Override
    CancelWithdrawal self() {
        return this;
    }
}
