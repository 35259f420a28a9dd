package io.everbook.client;

import io.everbook.protocol.Reason;

/**
 * Observes the connection and recovery activity of an {@link ExchangeClient}, for logging, monitoring and tests. An
 * observer is not required for trading. Its methods are called on the thread that polls or submits, and must not call
 * the client. Each does nothing by default.
 */
public interface ClientObserver {
    /** An observer that ignores all notifications. */
    ClientObserver NONE = new ClientObserver() {
    };

    /**
     * Called when the client's state has changed.
     *
     * @param from the old state.
     * @param to the new state.
     * @param reason a human-readable reason.
     */
    default void onState(final ClientState from, final ClientState to, final String reason) {
    }

    /**
     * Called when a new connection to the leader has been opened.
     *
     * @param connection the transport session's id.
     * @param leader the leader's member id.
     * @param term the leadership term.
     */
    default void onConnected(final long connection, final int leader, final long term) {
    }

    /**
     * Called when a new leader has taken over the connection.
     *
     * @param connection the transport session's id, which is unchanged.
     * @param leader the new leader's member id.
     * @param term the new leadership term.
     */
    default void onLeaderChange(final long connection, final int leader, final long term) {
    }

    /**
     * Called when a logon has been accepted. The commands from {@code firstUnanswered} to {@code lastSubmitted} were in
     * flight. Those up to {@link LogonAnswer#lastCommandNumber()} have been decided, and their responses arrive as
     * events. The later ones can no longer be decided through an earlier connection, and the client resends them.
     *
     * @param answer the logon response, valid only during the call.
     * @param firstUnanswered the oldest command without a response; above {@code lastSubmitted} if there is none.
     * @param lastSubmitted the newest command submitted, 0 if none.
     */
    default void onLogonAnswered(final LogonAnswer answer, final long firstUnanswered, final long lastSubmitted) {
    }

    /**
     * Called when the session continues in a new generation, after a promotion or a planned migration.
     *
     * @param generation the new generation.
     * @param lastSequence the last record that the new generation kept from the previously known one.
     */
    default void onNewGeneration(final int generation, final long lastSequence) {
    }

    /**
     * Called when a command has been resent with the same bytes.
     *
     * @param commandNumber the command number.
     */
    default void onResent(final long commandNumber) {
    }

    /**
     * Called when a resent command had already been decided.
     *
     * @param commandNumber the command number.
     * @param decidedSequence the sequence at which it was decided.
     * @param result NONE if it was accepted, otherwise the reject reason.
     */
    default void onAlreadyDecided(final long commandNumber, final long decidedSequence, final Reason result) {
    }

    /**
     * Called after a command's terminal response has been delivered to the listener.
     *
     * @param commandNumber the command number.
     * @param sequence the sequence at which it was decided.
     * @param replayed true if the response came by replay, false if live.
     */
    default void onAnswered(final long commandNumber, final long sequence, final boolean replayed) {
    }

    /**
     * Called once for each command that has had no response for {@link ClientTimeouts#outcomeTimeoutNs(long)}, whether
     * or not the client is connected. The command is now in doubt. The client continues to recover it, and calls
     * {@link #onAnswered} when it is resolved. {@link ExchangeClient#fate(long)} returns its status at any time.
     *
     * @param commandNumber the command number.
     * @param waitedNs the time since the command was submitted, in nanoseconds.
     */
    default void onOverdue(final long commandNumber, final long waitedNs) {
    }

    /**
     * Called when the client has requested a replay of missed events.
     *
     * @param member the member id of the site.
     * @param fromEvent the number of the first missed event.
     * @param toEvent the number of the last missed event.
     */
    default void onReplayAsked(final int member, final long fromEvent, final long toEvent) {
    }

    /**
     * Called when a replay was incomplete or timed out. The client then tries the next site.
     *
     * @param member the member id of the site.
     * @param reason a human-readable reason.
     */
    default void onReplayFailed(final int member, final String reason) {
    }

    /**
     * Called when a gap in the event numbers has been filled and its events have been delivered.
     *
     * @param fromEvent the number of the first missed event.
     * @param toEvent the number of the last missed event.
     */
    default void onFilled(final long fromEvent, final long toEvent) {
    }
}
