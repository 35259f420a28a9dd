package io.everbook.client;

/**
 * The connection state of an {@link ExchangeClient}. Commands can be submitted only in {@link #LOGGED_ON}. The client
 * returns to that state automatically from all states except the final ones: {@link #FENCED}, {@link #DIVERGED} and
 * {@link #CLOSED}.
 */
public enum ClientState {
    /** The client is searching for the leader and connecting to it. */
    CONNECTING,
    /** The client is connected to a leader and is waiting for the response to its logon. */
    LOGGING_ON,
    /** The session is bound to this connection. Commands can be submitted, and events are delivered. */
    LOGGED_ON,
    /** The leader has been lost. The client keeps the connection so that the next leader can take it over. */
    AWAITING_LEADER,
    /** The connection was lost or refused, and the client is waiting before its next attempt. */
    BACKING_OFF,
    /** Another logon has taken over the session. This state is final, so that two clients do not compete for it. */
    FENCED,
    /**
     * The client cannot continue the session's history. This state is final, and the application must decide how to
     * proceed. The possible causes are:
     * <ul>
     * <li>The exchange has lost acknowledged commands or delivered events, and no {@link LossListener} is set.
     * <li>The session has fewer events than {@link ClientConfig#resumeFromEvent(long)} implies.
     * <li>The client was disconnected for so long that the sites have deleted the records of missed events.
     * <li>The sites belong to another exchange, or to a fork whose difference no {@link Loss} can describe.
     * </ul>
     */
    DIVERGED,
    /** The application has closed the client. This state is final. */
    CLOSED;

    /** {@return true if the client never leaves this state} */
    public boolean isFinal() {
        return FENCED == this || DIVERGED == this || CLOSED == this;
    }
}
