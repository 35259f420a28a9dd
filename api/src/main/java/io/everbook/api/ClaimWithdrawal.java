package io.everbook.api;

import io.everbook.protocol.ClaimWithdrawalEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

/**
 * Reports that the wallet service has stored a released withdrawal for payment (WDR-5).
 *
 * <p>The response is EntryApplied or CommandRejected. The command requires logic version 7 and the CUSTODY role.
 */
public final class ClaimWithdrawal extends Command<ClaimWithdrawal> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ClaimWithdrawalEncoder encoder = new ClaimWithdrawalEncoder();
    private long entry;
    private Withdrawal terms = Withdrawal.NONE;

    /** Creates the command with every field at its default. */
    public ClaimWithdrawal() {
    }

    /**
     * Sets the number of this entry in the wallet service's log.
     *
     * @param entry the number of this entry in the wallet service's log, from 1.
     * @return this.
     */
    public ClaimWithdrawal entry(final long entry) {
        this.entry = entry;
        return this;
    }

    /**
     * Sets the terms of the withdrawal.
     *
     * @param terms the terms of the withdrawal.
     * @return this.
     */
    public ClaimWithdrawal terms(final Withdrawal terms) {
        this.terms = Objects.requireNonNull(terms, "terms");
        return this;
    }

    @Override
    public int templateId() {
        return ClaimWithdrawalEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ClaimWithdrawalEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).entry(entry);
        terms.encode(encoder.terms());
        return encoder.header();
    }

    @Override
    ClaimWithdrawal self() {
        return this;
    }
}
