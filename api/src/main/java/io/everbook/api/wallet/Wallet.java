package io.everbook.api.wallet;

import io.everbook.api.Withdrawal;

import java.util.List;

/**
 * The integrator's access to a blockchain or a bank. {@link WalletDriver#poll} calls these methods on its own thread,
 * so they should return quickly. If one throws an exception, the driver reports it and repeats the call later.
 */
public interface Wallet {
    /** The result of screening a withdrawal. */
    enum Screening {
        /** Commit the withdrawal. */
        APPROVE,
        /** Keep the withdrawal held, and ask again later. */
        WAIT,
        /** Cancel the withdrawal, which makes its money available again. */
        DECLINE
    }

    /**
     * Lists the next deposits and reversals, oldest first. The driver skips those that it has stored already.
     *
     * @param cursor the cursor of the last receipt that the driver has taken, or the empty string at the beginning.
     * @return the receipts after the cursor, or the first few of them; an empty list if there are none yet.
     */
    List<Receipt> nextDeposits(String cursor);

    /**
     * Pays a withdrawal or a refund at most once. The driver repeats the call until it has stored a final result, also
     * after a restart. Use the channel and the claim number as the payment's idempotency key: a repeated call must
     * not pay again, and a final result must never change.
     *
     * @param claim the claim's entry number, which is unique for {@code withdrawal.channel()} for ever.
     * @param withdrawal what to pay. The recipient gets the amount; the fee stays in the exchange.
     * @return the state of the payment, which is {@link Payment#PENDING} if there is any doubt.
     */
    Payment pay(long claim, Withdrawal withdrawal);

    /**
     * Decides whether a held withdrawal may proceed. It is called again before each retry. Refunds are not screened.
     *
     * @param withdrawal the customer's request.
     * @return the decision, which is {@link Screening#APPROVE} by default.
     */
    default Screening screen(final Withdrawal withdrawal) {
        return Screening.APPROVE;
    }
}
