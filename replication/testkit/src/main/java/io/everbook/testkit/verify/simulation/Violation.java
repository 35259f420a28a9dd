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
        /** Journals hold only committed records, and a generation has one record per sequence. */
        ONLY_COMMITTED,
        /** Sites that can reach each other serve one history, and only an operator settles a fork. */
        ONE_HISTORY,
        /** After the faults have ended, the runbook restores the service. */
        RECOVERY,
        /** The production code throws no exception. */
        NO_EXCEPTION
    }

    Violation(final Check check, final String message) {
        super(message);
        this.check = check;
    }
}
