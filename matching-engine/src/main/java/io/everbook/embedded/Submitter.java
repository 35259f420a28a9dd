package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EverbookException;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Submits a session's commands from any thread, and answers each one; made by {@link EmbeddedExchange#submitter(int)}.
 *
 * <p>What is chained to an answer without an executor of its own, by {@code thenAccept} and the like, runs on the
 * exchange's thread and holds everybody up: use {@code thenAcceptAsync} for what takes time, or wait on the thread that
 * submitted.
 */
public final class Submitter implements AutoCloseable {
    private final Deque<SubmittedCommand> waiting = new ArrayDeque<>();
    private final OutcomeCollector collector = new OutcomeCollector();
    private final EmbeddedExchange exchange;
    private final ExchangeAgent agent;
    private final EmbeddedSession session;
    private final int partition;

    Submitter(
        final EmbeddedExchange exchange,
        final ExchangeAgent agent,
        final EmbeddedSession session,
        final int partition) {
        this.exchange = exchange;
        this.agent = agent;
        this.session = session;
        this.partition = partition;
        session.submitter(this);
        agent.add(this);
    }

    /**
     * The session's id.
     *
     * @return the id.
     */
    public int session() {
        return session.session();
    }

    /**
     * Hands a command over to the exchange's thread. Commands of one thread are decided in their order. A new order
     * without a client order id gets one, which no other order of the session ever has; the orders of a list need their
     * own.
     *
     * @param command as it is at this moment; the caller may reuse it at once.
     * @return completed when listeners would be told, as the durability says, whether the command was accepted or
     *         rejected; or else with a {@link NotTakenException}, at once if as many commands wait as may
     *         ({@link EmbeddedConfig.Builder#maxWaiting}), or with what the exchange failed of, and then the journal
     *         tells whether the command was decided.
     */
    public CompletableFuture<CommandOutcome> submit(final Command<?> command) {
        final SubmittedCommand submitted =
            new SubmittedCommand(this, new EncodedCommand(command, partition, session.session()));
        if (session.isClosed()) {
            submitted.notTaken(TradingSession.CLOSED);
        } else {
            agent.take(submitted);
        }
        return submitted.future();
    }

    void decide(final SubmittedCommand submitted) {
        waiting.addLast(submitted);
        try {
            final long number = exchange.submit(session, submitted.command());
            if (number < 0) {
                waiting.removeLast();
                submitted.notTaken(number);
            }
        } catch (final Throwable t) {
            if (waiting.peekLast() == submitted) {
                waiting.removeLast();
                submitted.refuse(failed(t));
            }
            throw t;
        }
    }

    OutcomeCollector collector() {
        return collector;
    }

    /** The oldest command that waits was told of. */
    void told() {
        final SubmittedCommand oldest = waiting.removeFirst();
        oldest.outcome(collector.take());
        agent.answered(oldest);
    }

    void refuseWaiting(final Throwable cause) {
        while (!waiting.isEmpty()) {
            waiting.removeFirst().refuse(failed(cause));
        }
    }

    private static EverbookException failed(final Throwable cause) {
        return new EverbookException("the exchange failed before it could respond: open it again, and look up the"
            + " command's outcome in the journal: " + cause, cause);
    }

    /**
     * Answers all that was submitted before, and logs the session off. Its orders stay.
     */
    @Override
    public void close() {
        try {
            agent.await(open -> {
                agent.remove(this);
                session.close();
                return null;
            });
        } catch (final NotTakenException e) {
            session.detach();
        }
    }
}
