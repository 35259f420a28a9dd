package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.EverbookException;
import io.everbook.api.InDoubtException;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.orders.OutcomeCollector;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Submits a session's commands from any thread and returns a future for each outcome. Obtain one from
 * {@link EmbeddedExchange#submitter(int)}.
 *
 * <p>A dependent action without an executor, such as {@code thenAccept}, can run on the exchange's thread, where it
 * delays all sessions. Use {@code thenAcceptAsync} for slow work, or wait for the future on the submitting thread.
 */
public final class Submitter implements AutoCloseable {
    private final Deque<SubmittedCommand> waiting = new ArrayDeque<>();
    private final OutcomeCollector collector = new OutcomeCollector();
    private final ExchangeAgent agent;
    private final EmbeddedSession session;
    private final int partition;

    Submitter(final ExchangeAgent agent, final EmbeddedSession session, final int partition) {
        this.agent = agent;
        this.session = session;
        this.partition = partition;
        session.submitter(this);
        agent.add(this);
    }

    /** {@return the session id} */
    public int session() {
        return session.session();
    }

    /**
     * Queues a command for the exchange's thread. The commands of one thread are decided in submission order. A new
     * order without a client order id is assigned one that is unique within the session; the legs of an order list must
     * have their own ids.
     *
     * <p>The future fails with a {@link NotTakenException} if the command was not sequenced, and does so immediately if
     * the queue is full ({@link EmbeddedConfig.Builder#maxWaiting}). If the exchange fails, the future fails with that
     * error, and the journal shows whether the command was decided.
     *
     * @param command the command, which is copied and may be reused immediately.
     * @return a future that completes with the outcome, accepted or rejected, once the command is durable.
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
            final long number = session.submit(submitted.command());
            if (number < 0) {
                waiting.removeLast();
                submitted.notTaken(number);
            }
        } catch (final Throwable t) {
            if (waiting.peekLast() == submitted) {
                waiting.removeLast();
                submitted.refuse(agent.isAlive() && t instanceof EverbookException refusal ? refusal : failed(t));
            }
            throw t;
        }
    }

    CompletableFuture<CommandOutcome> newFuture() {
        return agent.newFuture();
    }

    OutcomeCollector collector() {
        return collector;
    }

    /** Completes the oldest pending command, whose events have been delivered. */
    void onDelivered() {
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
        return new InDoubtException("the exchange failed before it could respond: open it again, and look up the"
            + " command's outcome in the journal: " + cause, cause);
    }

    /** Completes all commands submitted so far and logs the session off. */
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
