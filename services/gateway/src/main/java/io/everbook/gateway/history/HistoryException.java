package io.everbook.gateway.history;

import java.util.concurrent.TimeUnit;

/** Says why a history query has no result. The message is for customers, and the cause for the operator. */
public final class HistoryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Kind kind;
    private final long missingUntilNs;

    /** The kind of failure. */
    public enum Kind { UNAVAILABLE, BUSY, INCOMPLETE }

    private HistoryException(final Kind kind, final String message, final Throwable cause, final long missingUntilNs) {
        super(message, cause, false, false);
        this.kind = kind;
        this.missingUntilNs = missingUntilNs;
    }

    /** The database or the query has failed. */
    public static HistoryException failed(final Throwable cause) {
        return unavailable("the database cannot be read", cause);
    }

    /** The query has passed its deadline. */
    public static HistoryException late() {
        return unavailable("the database did not respond in time", null);
    }

    /** Rows up to this time may be missing from the page. */
    public static HistoryException incomplete(final long missingUntilNs) {
        return new HistoryException(Kind.INCOMPLETE, "History is incomplete before data.completeSince."
            + " Send that time, or a later one, as startTime.", null, missingUntilNs);
    }

    /** Retention has dropped rows up to this time that may belong on the page. */
    public static HistoryException archived(final long untilNs) {
        return new HistoryException(Kind.INCOMPLETE, "The exchange has archived its history before data.completeSince."
            + " Send that time, or a later one, as startTime.", null, untilNs);
    }

    static HistoryException behind() {
        return unavailable("the database has not caught up with the exchange", null);
    }

    static HistoryException busy() {
        return new HistoryException(Kind.BUSY, "Too many history requests are waiting. Send it again.", null, 0);
    }

    private static HistoryException unavailable(final String reason, final Throwable cause) {
        return new HistoryException(Kind.UNAVAILABLE, "History is unavailable: " + reason + ".", cause, 0);
    }

    /** {@return the kind of failure} */
    public Kind kind() {
        return kind;
    }

    /** {@return the first millisecond after the missing rows} */
    public long completeSinceMs() {
        return TimeUnit.NANOSECONDS.toMillis(missingUntilNs) + 1;
    }
}
