package io.everbook.embedded;

/**
 * A point in the processing of a command or a snapshot at which a crash test can stop the process.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. It has no replacement.
 *
 * @hidden
 */
public enum StopPoint {
    /** The journal's end was found and it is writable, but its content is not synced yet. The sequence is 0. */
    JOURNAL_OPEN,
    /** The engine has decided the command; the journal does not hold it yet. */
    BEFORE_APPEND,
    /** The journal holds the command, but no event has been delivered. */
    AFTER_APPEND,
    /** A new journal file was created and holds no record yet. The sequence is 0. */
    MID_ROLL,
    /** The snapshot file is partly written and does not have its final name yet. */
    MID_SNAPSHOT,
    /** A site has committed and journaled a command that has numbered events, but has sent none of them. */
    AFTER_COMMIT_BEFORE_EGRESS,
    /** A member has entered a step of an election. The sequence is the code of Aeron's {@code ElectionState}. */
    ELECTION_STEP
}
