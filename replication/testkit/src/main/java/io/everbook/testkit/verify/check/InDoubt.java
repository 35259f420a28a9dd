package io.everbook.testkit.verify.check;

/**
 * A command that had no answer at some moment, and how its session came to know what became of it.
 *
 * @param session  whose it is.
 * @param number   of it.
 * @param asked    how.
 * @param sequence where it was decided; 0 while it isn't known.
 * @param result   of the decision: 0 if accepted, else the reason.
 * @param answerNs from its submission to its answer.
 */
public record InDoubt(int session, long number, Asked asked, long sequence, int result, long answerNs) {
    /** How a command in doubt came to its answer. */
    public enum Asked {
        /** The dead leader's answer was on its way already. */
        UNDER_WAY("not asked: its answer was under way"),
        /** The logon said that it was decided; its events came by replay. */
        REPLAY("by logon: decided; its events were replayed"),
        /** Sent again under its number, and answered with the first result. */
        RESEND("sent again: it was decided already"),
        /** The logon said that it was never sequenced; sent again under its number. */
        NEVER_SEQUENCED("by logon: never sequenced; so it was sent again"),
        /** No answer until the end. */
        UNRESOLVED("no answer");

        private final String words;

        Asked(final String words) {
            this.words = words;
        }

        /** {@return the same in words} */
        public String words() {
            return words;
        }
    }

    /**
     * Tells it of a submission.
     *
     * @param logonNs when the next logon was answered.
     * @param last    the newest command that was decided by then.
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

    /** {@return whether it was committed, and its answer had not left} */
    public boolean wasCommitted() {
        return asked == Asked.REPLAY || asked == Asked.RESEND;
    }

    /** {@return whether its session knows what became of it} */
    public boolean isResolved() {
        return asked != Asked.UNRESOLVED;
    }
}
