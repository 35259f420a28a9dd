package io.everbook.client;

/**
 * The status of a command as far as the client knows it. See {@link ExchangeClient#fate(long)}.
 */
public enum CommandFate {
    /** No command has been submitted with this number. */
    NOT_SUBMITTED,
    /** The command has been submitted, and its response has not arrived yet. */
    UNANSWERED,
    /**
     * The command has had no response for longer than the outcome timeout. It is resolved when the client reaches the
     * exchange again.
     */
    IN_DOUBT,
    /** The terminal response has been delivered to this client's listener or to an earlier client of the session. */
    ANSWERED,
    /** The command was acknowledged, but was then lost in a promotion. The {@link LossListener} has been notified. */
    LOST
}
