package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.EncodedCommand;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;

/** The trading session of an embedded exchange. It is used on the exchange's thread. */
final class EmbeddedSession implements TradingSession {
    private final ExchangeOperations operations;
    private final EventListener listener;
    private final long wanted;
    private final int session;
    private final long connection;
    private final int window;
    private long lastCommandNumber;
    private int unanswered;
    private Submitter submitter;
    private volatile boolean closed;

    EmbeddedSession(
        final ExchangeOperations operations,
        final EventListener listener,
        final int session,
        final long connection,
        final int window,
        final long lastCommandNumber) {
        this.operations = operations;
        this.listener = listener;
        wanted = WantedEvents.of(listener);
        this.session = session;
        this.connection = connection;
        this.window = window;
        this.lastCommandNumber = lastCommandNumber;
    }

    boolean belongsTo(final ExchangeOperations exchange) {
        return operations == exchange;
    }

    EventListener listener() {
        return listener;
    }

    /** Whether the listener may do anything with an event. */
    boolean wants(final int templateId) {
        return WantedEvents.includes(wanted, templateId);
    }

    boolean hasSubmitter() {
        return submitter != null;
    }

    Submitter submitter() {
        return submitter;
    }

    void submitter(final Submitter submitter) {
        this.submitter = submitter;
    }

    /** Records that the events of one more command have been delivered. */
    void onDelivered() {
        if (submitter != null) {
            submitter.onDelivered();
        }
    }

    long connection() {
        return connection;
    }

    long nextCommandNumber() {
        return lastCommandNumber + 1;
    }

    void decided(final long commandNumber) {
        lastCommandNumber = commandNumber;
    }

    void submitted() {
        unanswered++;
    }

    void answered() {
        unanswered--;
    }

    boolean isWindowFull() {
        return unanswered >= window;
    }

    void detach() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public int session() {
        return session;
    }

    @Override
    public long submit(final Command<?> command) {
        return closed ? CLOSED : operations.submit(this, command);
    }

    long submit(final EncodedCommand command) {
        return operations.submit(this, command.numbered(nextCommandNumber()));
    }

    @Override
    public int poll() {
        return closed ? 0 : operations.poll();
    }

    @Override
    public int unanswered() {
        return unanswered;
    }

    @Override
    public void close() {
        if (!closed) {
            operations.logoff(this);
        }
    }
}
