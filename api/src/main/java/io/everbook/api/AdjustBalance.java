package io.everbook.api;

import io.everbook.protocol.AdjustBalanceEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Credits or debits an account directly, as a correction (TRF-2). For customers' money, use {@link Deposit} and
 * {@link RequestWithdrawal}, which stay correct through retries and promotions.
 *
 * <p>The response is BalanceAdjusted or CommandRejected. The command requires the SYSTEM role. Under logic version 1,
 * the RISK role is sufficient for an account of the sender's participant.
 *
 * <p>From logic version 7 on, a deposit is rejected with AMOUNT_OVERFLOW if the asset's deposits minus its withdrawals
 * would exceed 2^62 (AST-2).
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
     * @param account the account id, above 0.
     * @return this.
     */
    public AdjustBalance account(final int account) {
        this.account = account;
        return this;
    }

    /**
     * Sets the asset.
     *
     * @param asset the asset id, above 0.
     * @return this.
     */
    public AdjustBalance asset(final int asset) {
        this.asset = asset;
        return this;
    }

    /**
     * Makes the command a deposit.
     *
     * @param amount the amount in the asset's smallest unit, above 0.
     * @return this.
     */
    public AdjustBalance deposit(final long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Makes the command a withdrawal. Funds that are reserved cannot be withdrawn.
     *
     * @param amount the amount in the asset's smallest unit, above 0.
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
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .account(account)
            .asset(asset)
            .amount(amount);
    }

    @Override
    AdjustBalance self() {
        return this;
    }
}
