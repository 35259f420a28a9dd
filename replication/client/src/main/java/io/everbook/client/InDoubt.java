package io.everbook.client;

/**
 * Selects how a client recovers, after a logon, the responses to commands that were decided but not acknowledged.
 * Commands that are not in the log are resent in both modes.
 */
public enum InDoubt {
    /**
     * The client replays the missed events, including each command's terminal response, from a site's journal. It does
     * not resend the command. It notices that another process has used the session in the meantime only if that process
     * went beyond the commands in flight.
     */
    ASK_BY_REPLAY,
    /**
     * The client replays the missed events, and also resends the command with the same bytes. The engine responds with
     * AlreadyDecided and the original result, or refuses the command with SEQUENCE_REUSED if a different command was
     * decided under its number.
     */
    ASK_BY_RESEND
}
