package io.everbook.testkit.verify.simulation;

import java.util.Locale;

/** The situations that endanger money. The report counts them, to show that the seeds reach each one. */
enum MoneyCase {
    WALLET_DIED_AT_A_WRITE,
    /** An unforced promotion has dropped a commit. */
    COMMIT_LOST,
    /** A promotion has dropped a cancellation, and has kept the held withdrawal. */
    CANCELLATION_LOST,
    /** A promotion has kept the commit of a paid withdrawal, but not the mark that released it. */
    MARK_LOST_AFTER_PAYMENT,
    PAID_SETTLEMENT_LOST,
    FAILED_SETTLEMENT_LOST,
    DEPOSIT_AND_LATER_TRADE_LOST,
    /** The old members have committed a withdrawal after a promotion. */
    COMMIT_BY_REPLACED_MEMBERS,
    /** A commit has waited for the standby for more than 5 s, while trading continued. */
    RELEASE_WAITED_FOR_STANDBY,
    /** A promotion has dropped the record that passed the promotion right on. */
    PASSED_RIGHT_LOST,
    CLAIM_RESTATED,
    CLAIM_RESTATED_INTO_DEBT,
    CANCEL_BEAT_COMMIT,
    COMMIT_BEAT_CANCEL,
    EXPIRY_BEAT_COMMIT,
    COMMIT_BEAT_EXPIRY,
    DEPOSIT_REVERSED,
    DEPOSIT_REFUSED,
    DEPOSIT_TO_SUSPENSE,
    TRANSFER_BOOKED,
    UNFORCED_PROMOTION,
    FORCED_PROMOTION;

    final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');
}
