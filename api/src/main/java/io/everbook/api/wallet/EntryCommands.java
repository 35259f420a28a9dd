package io.everbook.api.wallet;

import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.Deposit;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.internal.Internal;

/**
 * Converts the entries of a log to the commands that apply them. The exchange keeps a digest of each command, so the
 * conversion of a stored entry never changes.
 *
 * @hidden
 */
@Internal
public final class EntryCommands {
    /** How many of a channel's last entries the exchange can compare by their digests (rule CHN-2). */
    public static final int COMPARABLE = 4_096;

    private EntryCommands() {
    }

    /**
     * {@return the command for an entry}
     *
     * @param log the channel's log.
     * @param number the entry's number.
     */
    public static Command<?> of(final WalletLog log, final long number) {
        final WalletEntry entry = log.read(number);
        if (entry instanceof WalletEntry.Claim claim) {
            return new ClaimWithdrawal().entry(number).terms(claim.withdrawal());
        }
        if (entry instanceof WalletEntry.Settlement end) {
            return new SettleWithdrawal().channel(log.channel()).entry(number).claim(end.claim()).paid(end.isPaid())
                .reference(end.reference());
        }
        final Receipt receipt = (Receipt) entry;
        if (receipt.isReversal()) {
            return new ReverseDeposit().channel(log.channel()).entry(number).reference(receipt.reference())
                .account(receipt.account()).asset(receipt.asset()).amount(receipt.amount())
                .deposit(log.find(receipt.reference(), false));
        }
        return new Deposit().channel(log.channel()).entry(number).reference(receipt.reference())
            .account(receipt.account()).asset(receipt.asset()).amount(receipt.amount());
    }
}
