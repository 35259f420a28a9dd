package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SetWithdrawalLimitEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Limits the withdrawals of an asset in 24 hours, or suspends them (WDR-7).
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the SYSTEM role.
 */
public final class SetWithdrawalLimit extends Command<SetWithdrawalLimit> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SetWithdrawalLimitEncoder encoder = new SetWithdrawalLimitEncoder();
    private long dailyLimit;
    private int asset;

    /** Creates the command with every field at its default. */
    public SetWithdrawalLimit() {
    }

    /**
     * Sets the limit in the asset's units.
     *
     * @param dailyLimit the limit in the asset's units; 0 suspends withdrawals, and -1 removes the limit.
     * @return this.
     */
    public SetWithdrawalLimit dailyLimit(final long dailyLimit) {
        this.dailyLimit = dailyLimit;
        return this;
    }

    /**
     * Sets the asset.
     *
     * @param asset the asset.
     * @return this.
     */
    public SetWithdrawalLimit asset(final int asset) {
        this.asset = asset;
        return this;
    }

    @Override
    public int templateId() {
        return SetWithdrawalLimitEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SetWithdrawalLimitEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).dailyLimit(dailyLimit).asset(asset);
        return encoder.header();
    }

    @Override
    SetWithdrawalLimit self() {
        return this;
    }
}
