package io.everbook.testkit.verify.journal;

import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.testkit.flow.EventTap;
import io.everbook.testkit.flow.Fill;
import io.everbook.testkit.flow.GeneratedFlow;
import io.everbook.testkit.flow.SeenEvent;

/**
 * The order flow of one session in the child process, resumed at the end of the journal. Each command is determined by
 * the seed, the session and its number. A command that could not be submitted is retried.
 */
final class ChildFlow extends EventTap {
    private final GeneratedFlow flow;
    private final Lines lines;
    private final TradingSession session;
    private Command<?> waiting;
    private long logonNumber;

    ChildFlow(final EmbeddedExchange exchange, final long seed, final int session, final Lines lines) {
        flow = new GeneratedFlow(seed, session);
        this.lines = lines;
        this.session = exchange.logon(session, this);
        for (long number = 1; number <= logonNumber; number++) {
            flow.next();
        }
    }

    /**
     * Submits the next command.
     *
     * @return the command number, or the status of a failed submission.
     */
    long submit() {
        if (waiting == null) {
            waiting = flow.next();
        }
        final long number = session.submit(waiting);
        waiting = number > 0 ? null : waiting;
        return number;
    }

    @Override
    public void onLogonAccepted(final LogonAcceptedDecoder event) {
        logonNumber = event.lastCommandNumber();
    }

    @Override
    protected void onSeen(final int owner, final SeenEvent event) {
        if (event.terminal()) {
            lines.writeLine("ACK " + owner + ' ' + event.commandNumber() + ' ' + event.sequence());
        }
    }

    @Override
    protected void onFill(final int owner, final Fill fill) {
        // fills are not acknowledgements
    }

    /** Counts what the operator's session had defined before. */
    static final class Definitions implements EventListener {
        private long count;

        @Override
        public void onLogonAccepted(final LogonAcceptedDecoder event) {
            count = event.lastCommandNumber();
        }

        long count() {
            return count;
        }
    }
}
