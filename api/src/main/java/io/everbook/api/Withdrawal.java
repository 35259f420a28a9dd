package io.everbook.api;

import io.everbook.protocol.WithdrawalTermsDecoder;
import io.everbook.protocol.WithdrawalTermsEncoder;

import java.util.UUID;

/**
 * The terms of a withdrawal (rule WDR-1), or of the refund of a refused deposit (rule DEP-2). They are immutable.
 *
 * @param requestId the requester's id, which is unique for the account. For a refund, its halves are the channel and
 *     the deposit's entry number.
 * @param account the account to debit.
 * @param asset the asset.
 * @param amount the amount to pay, in the asset's units.
 * @param fee the fee that the account pays to the exchange in addition.
 * @param channel the channel of the wallet service that pays.
 * @param destination identifies the recipient to the wallet service. For a refund, it is the deposit's reference.
 * @param isRefund whether the payment returns a refused deposit to its sender.
 */
public record Withdrawal(
    UUID requestId, int account, int asset, long amount, long fee, int channel, Bytes32 destination, boolean isRefund) {
    static final Withdrawal NONE = new Withdrawal(new UUID(0, 0), 0, 0, 0, 0, 0, Bytes32.ZERO);

    /**
     * Creates the terms of a customer's withdrawal.
     *
     * @param requestId the requester's id, which is unique for the account.
     * @param account the account to debit.
     * @param asset the asset.
     * @param amount the amount to pay.
     * @param fee the additional fee.
     * @param channel the channel that pays.
     * @param destination identifies the recipient.
     */
    public Withdrawal(
        final UUID requestId, final int account, final int asset, final long amount, final long fee, final int channel,
        final Bytes32 destination) {
        this(requestId, account, asset, amount, fee, channel, destination, false);
    }

    /**
     * {@return a copy of the terms in a message}
     *
     * @param terms the message's field.
     */
    public static Withdrawal of(final WithdrawalTermsDecoder terms) {
        return new Withdrawal(new UUID(terms.requestIdHigh(), terms.requestIdLow()), terms.account(), terms.asset(),
            terms.amount(), terms.fee(), terms.channel(), Bytes32.read(terms::destination), terms.refund() == 1);
    }

    void encode(final WithdrawalTermsEncoder terms) {
        terms.requestIdHigh(requestId.getMostSignificantBits()).requestIdLow(requestId.getLeastSignificantBits())
            .amount(amount).fee(fee).account(account).asset(asset).channel(channel).refund(isRefund ? 1 : 0)
            .putDestination(destination.word0(), destination.word1(), destination.word2(), destination.word3());
    }
}
