package io.everbook.engine;

import io.everbook.api.Bytes32;

import java.util.UUID;

/**
 * One side of a movement of money (STM-1). The postings of a record sum to zero in each asset, unless a custom risk
 * policy creates or destroys money. Reserving or holding money changes no balance, and is not a posting. Immutable.
 *
 * @param sequence the record that made the change.
 * @param index the position among the record's postings, from 0; with the sequence it is a unique key.
 * @param timeNs the record's engine time.
 * @param book whether it is posted to an account or to a counter-account.
 * @param account the id of the account or the channel, or 0 for {@link Book#CORRECTIONS}.
 * @param asset the asset's id.
 * @param amount in units of the asset: positive for a credit and negative for a debit.
 * @param balance the account's balance after the posting, including the reserved part; 0 for a counter-account.
 * @param kind why the money moved.
 * @param reference what the posting belongs to.
 */
public record Posting(
    long sequence, int index, long timeNs, Book book, int account, int asset, long amount, long balance, Kind kind,
    Reference reference) {

    /** Where a posting is made. */
    public enum Book {
        /** A customer's account, the fee account or the suspense account. */
        ACCOUNT,
        /** The counter-account of a channel, which a deposit debits. */
        CHANNEL,
        /** The counter-account of AdjustBalance. */
        CORRECTIONS
    }

    /** Why money moved. */
    public enum Kind {
        /** A deposit. */
        DEPOSIT,
        /** The reversal of a deposit. */
        REVERSAL,
        /** A paid withdrawal. */
        WITHDRAWAL,
        /** The fee of a paid withdrawal. */
        WITHDRAWAL_FEE,
        /** Whatever the risk policy posted to settle a trade. */
        TRADE,
        /** A trade's fee, rebate or rounding difference, or its change after a bust or a price correction. */
        FEE,
        /** The reversal of a trade and, if its price was corrected, its settlement at the new price. */
        BUST,
        /** A transfer between two accounts. */
        TRANSFER,
        /** An operator's AdjustBalance. */
        CORRECTION,
        /** A change that a custom policy made outside the settlement of a trade. */
        POLICY,
        /** A profit or loss that an extension has realised. */
        PROFIT,
        /** An extension's funding or interest payment. */
        FUNDING,
        /** A payment into or out of an extension's insurance fund. */
        INSURANCE,
        /** Collateral that an extension sets aside or returns. */
        MARGIN,
        /** Any other posting of an extension. */
        EXTENSION
    }

    /**
     * Identifies the cause of a posting. Numbers that do not apply are 0.
     *
     * @param instrument the instrument of a trade.
     * @param number the id of a trade, or the entry number of a deposit that is credited or reversed.
     * @param counterparty the channel, or the other account of a transfer.
     * @param requestId the id of a withdrawal or a transfer, and otherwise null.
     * @param external the wallet service's reference, or {@link Bytes32#ZERO}.
     */
    public record Reference(int instrument, long number, int counterparty, UUID requestId, Bytes32 external) {
        static final Reference NONE = new Reference(0, 0, 0, null, Bytes32.ZERO);
    }
}
