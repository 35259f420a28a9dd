package io.everbook.testkit.verify.check;

/**
 * A command that was in doubt at some point, and how its session learned the outcome.
 *
 * @param asked how the command was resolved.
 * @param sequence the sequence at which it was decided, or 0 if unknown.
 * @param result 0 if it was accepted, otherwise the reject reason.
 * @param answerNs the time from submission to response.
 */
public record InDoubt(int session, long number, Asked asked, long sequence, int result, long answerNs) {
    /** How a command in doubt was resolved. */
    public enum Asked {
        /** The old leader's response was already in flight. */
        UNDER_WAY("no query needed: the response was in flight"),
        /** The logon response showed that the command was decided, and its events were replayed. */
        REPLAY("decided according to the logon response; events replayed"),
        /** The command was resent with the same number, and the original result was returned. */
        RESEND("resent, and found to be already decided"),
        /** The logon response showed that the command was never sequenced, so it was resent. */
        NEVER_SEQUENCED("never sequenced according to the logon response; resent"),
        /** The command had no response at the end of the run. */
        UNRESOLVED("no response");

        private final String words;

        Asked(final String words) {
            this.words = words;
        }

        /** {@return a description for reports} */
        public String words() {
            return words;
        }
    }

    /**
     * Classifies a submission.
     *
     * @param logonNs when the next logon was acknowledged.
     * @param last the number of the last command decided by then.
     */
    static InDoubt of(final Submission submission, final long logonNs, final long last) {
        return new InDoubt(submission.session, submission.number, asked(submission, logonNs, last),
            submission.sequence, submission.result, submission.answeredNs - submission.sentNs);
    }

    private static Asked asked(final Submission submission, final long logonNs, final long last) {
        if (!submission.answered) {
            return Asked.UNRESOLVED;
        }
        if (submission.answeredNs < logonNs) {
            return Asked.UNDER_WAY;
        }
        if (submission.number > last) {
            return Asked.NEVER_SEQUENCED;
        }
        return submission.alreadyDecided ? Asked.RESEND : Asked.REPLAY;
    }

    /** {@return whether the command was committed but its response had not been sent} */
    public boolean wasCommitted() {
        return asked == Asked.REPLAY || asked == Asked.RESEND;
    }

    /** {@return whether the session knows the command's outcome} */
    public boolean isResolved() {
        return asked != Asked.UNRESOLVED;
    }
}
