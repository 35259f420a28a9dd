package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RequestWithdrawalEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

/**
 * Sets money aside for a withdrawal (WDR-1).
 *
 * <p>The response is WithdrawalUpdated or CommandRejected. The command requires logic version 7 and the WITHDRAW or
 * SYSTEM role.
 */
public final class RequestWithdrawal extends Command<RequestWithdrawal> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final RequestWithdrawalEncoder encoder = new RequestWithdrawalEncoder();
    private Withdrawal terms = Withdrawal.NONE;
    private long expireTimeNs;

    /** Creates the command with every field at its default. */
    public RequestWithdrawal() {
    }

    /**
     * Sets the terms of the withdrawal.
     *
     * @param terms the terms of the withdrawal.
     * @return this.
     */
    public RequestWithdrawal terms(final Withdrawal terms) {
        this.terms = Objects.requireNonNull(terms, "terms");
        return this;
    }

    /**
     * Sets the time at which the withdrawal expires unless it is committed.
     *
     * @param expireTimeNs the time at which the withdrawal expires unless it is committed; 0 for never.
     * @return this.
     */
    public RequestWithdrawal expireTimeNs(final long expireTimeNs) {
        this.expireTimeNs = expireTimeNs;
        return this;
    }

    @Override
    public int templateId() {
        return RequestWithdrawalEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return RequestWithdrawalEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).expireTimeNs(expireTimeNs);
        terms.encode(encoder.terms());
        return encoder.header();
    }

    @Override
    RequestWithdrawal self() {
        return this;
    }
}
