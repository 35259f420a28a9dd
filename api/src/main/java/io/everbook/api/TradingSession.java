package io.everbook.api;

/**
 * A logged-on trading session. The session numbers its commands, and each command is decided exactly once. Every event
 * for the session is delivered to its listener once and in order, even across failures.
 *
 * <p>One thread at a time may use a session; a concurrent call throws an {@link EverbookException} and has no effect.
 * The application calls {@link #poll()} in its duty cycle, and the listener is called from that method or from {@link
 * #submit(Command)}. No method waits for the network. In an embedded exchange with the durability {@code DISK}, {@code
 * submit} can wait for an fsync.
 */
public interface TradingSession extends AutoCloseable {
    /** Returned by {@link #submit(Command)} when the window of commands in flight is full. Poll and try again. */
    long WINDOW_FULL = -1;
    /** Returned by {@link #submit(Command)} while the session is not connected or not logged on. Poll and try again. */
    long NOT_CONNECTED = -2;
    /** Returned by {@link #submit(Command)} when the transport applies back pressure. Poll and try again. */
    long BACK_PRESSURED = -3;
    /** Returned by {@link #submit(Command)} when the session is permanently closed. */
    long CLOSED = -4;
    /**
     * Returned by {@link #submit(Command)} when an embedded exchange is short of disk space. Only commands that cancel
     * orders, halt trading or stop withdrawals can still be submitted.
     */
    long NO_SPACE = -5;

    /** {@return the session id} */
    int session();

    /**
     * Submits a command. If the result is positive, the command will be decided exactly once, or the listener is
     * notified that it was not sequenced. If the result is negative, the command was not submitted and has not used a
     * command number.
     *
     * @param command the command to encode and send; the caller may reuse it as soon as this method returns.
     * @return the command number, above 0, or one of {@link #WINDOW_FULL}, {@link #NOT_CONNECTED},
     *     {@link #BACK_PRESSURED}, {@link #CLOSED} and {@link #NO_SPACE}.
     */
    long submit(Command<?> command);

    /**
     * Performs one duty cycle: receives messages, delivers events, reconnects and fills sequence gaps.
     *
     * @return the amount of work done, 0 when idle.
     */
    int poll();

    /**
     * Returns the number of submitted commands whose outcome is not known yet.
     *
     * @return the count, from 0 to the session's window.
     */
    int unanswered();

    /**
     * Closes this handle to the session. Orders remain in the book unless the session has cancel-on-disconnect. Command
     * and event numbers continue at the next logon.
     */
    @Override
    void close();
}
