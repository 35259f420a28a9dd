package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.CommitWithdrawalEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

/**
 * Approves a held withdrawal, which is then released at the safe mark (WDR-3).
 *
 * <p>The response is WithdrawalUpdated or CommandRejected. The command requires logic version 7 and the CUSTODY role.
 */
public final class CommitWithdrawal extends Command<CommitWithdrawal> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final CommitWithdrawalEncoder encoder = new CommitWithdrawalEncoder();
    private Withdrawal terms = Withdrawal.NONE;

    /** Creates the command with every field at its default. */
    public CommitWithdrawal() {
    }

    /**
     * Sets the terms of the withdrawal.
     *
     * @param terms the terms of the withdrawal.
     * @return this.
     */
    public CommitWithdrawal terms(final Withdrawal terms) {
        this.terms = Objects.requireNonNull(terms, "terms");
        return this;
    }

    @Override
    public int templateId() {
        return CommitWithdrawalEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return CommitWithdrawalEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader);
        terms.encode(encoder.terms());
        return encoder.header();
    }

    @Override
    CommitWithdrawal self() {
        return this;
    }
}
