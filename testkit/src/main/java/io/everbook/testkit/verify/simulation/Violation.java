package io.everbook.testkit.verify.simulation;

/** Ends a run in which an invariant does not hold. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final Check check;

    /** The invariants. */
    enum Check {
        /** An acknowledged command is in the surviving history, or its client was notified of the loss. */
        NO_SILENT_LOSS,
        /** Planned moves, replacements and covered faults lose nothing, and a promotion keeps all it can reach. */
        NO_AVOIDABLE_LOSS,
        /** No command is executed twice. */
        EXACTLY_ONCE,
        /** No election can drop a committed entry, and a generation has one record per sequence. */
        ONLY_COMMITTED,
        /** Sites that can reach each other serve one history, and only an operator settles a fork. */
        ONE_HISTORY,
        /** A site votes, and trusts its disk again, only under the documented conditions. */
        ADMISSION,
        /** A site begins or adopts a generation, and removes the holder, only under the documented conditions. */
        TAKEOVER,
        /** A beacon claims nothing that its site's disk lacks, and omits nothing that the site must remember. */
        TRUTHFUL_BEACON,
        /** One wrong clock does not move the log's time ahead. */
        LOG_TIME,
        /** After the faults have ended, the runbook restores the service. */
        RECOVERY,
        /** In each asset, the balances sum to the outstanding amount. */
        M1_CONSERVED,
        /** The outstanding amount equals the sum of the wallet service's entries that the history has applied. */
        M2_CREDITED_ONCE,
        /** Only a truthful settlement ends a committed withdrawal, and a channel resumes only with all payments. */
        M3_PAID_IS_GONE,
        /** A payment follows a release, a release follows a mark, and a mark follows the syncs that it reports. */
        M4_RELEASED_WHEN_SAFE,
        /** The reserved amount equals that of the open withdrawals and orders. */
        M5_HELD,
        /** An account's postings sum to its balance. */
        M6_POSTINGS,
        /** An unforced promotion keeps every safe record, and needs no restatement. */
        SAFE_RECORDS_KEPT,
        /** No withdrawal is paid twice. */
        PAID_ONCE,
        /** A withdrawal that any history has cancelled is not paid. */
        CANCELLED_NOT_PAID,
        /** In the end, the bank and the exchange agree on what has entered and left each account. */
        BOOKS_AGREE,
        /** The production code throws no exception. */
        NO_EXCEPTION
    }

    Violation(final Check check, final String message) {
        super(message);
        this.check = check;
    }
}
