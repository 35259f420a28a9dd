package io.everbook.api;

import io.everbook.protocol.AdjustBalanceEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Puts an amount of an asset into an account, or takes it out (RSK-1). Answered by BalanceAdjusted or CommandRejected.
 * Needs the SYSTEM role; with logic version 1 RISK suffices for an account of the sender's participant.
 *
 * <p>From logic version 7 on, a deposit is rejected AMOUNT_OVERFLOW if the asset's deposits less its withdrawals would
 * exceed 2^62 (AST-2).
 */
public final class AdjustBalance extends Command<AdjustBalance> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AdjustBalanceEncoder encoder = new AdjustBalanceEncoder();
    private int account;
    private int asset;
    private long amount;

    /**
     * Creates the command with every field at its default.
     */
    public AdjustBalance() {
    }

    /**
     * Sets the account.
     *
     * @param account its id, above 0.
     * @return this.
     */
    public AdjustBalance account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the asset.
     *
     * @param asset its id, above 0.
     * @return this.
     */
    public AdjustBalance asset(final int asset) {
        this.asset = asset;
        return this;
    }

    /**
     * Makes it a deposit.
     *
     * @param amount in the asset's smallest unit, above 0.
     * @return this.
     */
    public AdjustBalance deposit(final long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Makes it a withdrawal, of no more than what no open order needs.
     *
     * @param amount in the asset's smallest unit, above 0.
     * @return this.
     */
    public AdjustBalance withdraw(final long amount) {
        this.amount = -amount;
        return this;
    }

    @Override
    public int templateId() {
        return AdjustBalanceEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return AdjustBalanceEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .account(account)
            .asset(asset)
            .amount(amount);
        return encoder.header();
    }

    @Override
    AdjustBalance self() {
        return this;
    }
}
