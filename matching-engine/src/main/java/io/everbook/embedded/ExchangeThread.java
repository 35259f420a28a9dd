package io.everbook.embedded;

import io.everbook.api.EverbookException;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Manages the exchange's own thread, which starts on first use unless the application runs the agent itself. Any thread
 * may call this class.
 */
final class ExchangeThread implements AutoCloseable {
    private static final int CLOSE_TIMEOUT_MS = (int) TimeUnit.MINUTES.toMillis(1);

    private final ExchangeAgent agent;
    private final EntryGuard guard;
    private final Consumer<String> messages;
    private final ThreadCpus cpus;
    private AgentRunner runner;
    private boolean isCallers;

    ExchangeThread(final ExchangeAgent agent, final EntryGuard guard, final EmbeddedConfig config) {
        this.agent = agent;
        this.guard = guard;
        messages = config.messages();
        cpus = config.cpus();
    }

    /** Completes or refuses the remaining requests when the exchange is closed. */
    void end() {
        agent.end(null);
    }

    /** Returns the agent, which is running unless the caller is responsible for running it. */
    synchronized ExchangeAgent agent() {
        if (runner == null && !isCallers && !agent.isEnded()) {
            start();
        }
        return agent;
    }

    private void start() {
        final AgentRunner started = new AgentRunner(new BackoffIdleStrategy(), this::onError, null, agent);
        AgentRunner.startOnThread(started, work -> {
            final Thread thread = cpus.newExchangeThread(work, agent.roleName());
            guard.own(thread);
            return thread;
        });
        runner = started;
    }

    private void onError(final Throwable error) {
        if (!(error instanceof AgentTerminationException)) {
            messages.accept("a listener threw on the exchange's thread, which continues to run: " + error);
        } else if (error.getCause() != null) {
            messages.accept("FATAL the exchange's thread ended, open the exchange again: " + error.getCause());
        }
    }

    synchronized Agent runByCaller() {
        if (runner != null) {
            throw new EverbookException("the exchange already runs on its own thread: call agent() before the first"
                + " submitter() or call()");
        }
        isCallers = true;
        return agent;
    }

    /**
     * Stops the thread after it has completed all requests.
     *
     * @throws EverbookException if the agent runs on a thread of the caller's.
     */
    @Override
    public void close() {
        if (guard.isOwnedElsewhere()) {
            final AgentRunner running = runner();
            if (running == null) {
                throw new EverbookException("the application runs the exchange's agent: close its runner first");
            }
            running.close(CLOSE_TIMEOUT_MS, thread -> messages.accept("the exchange's thread has not ended yet"));
        }
    }

    private synchronized AgentRunner runner() {
        return runner;
    }
}
