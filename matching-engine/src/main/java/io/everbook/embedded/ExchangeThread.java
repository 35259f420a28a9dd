package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.CallGuard;
import io.everbook.logging.StallWatch;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Manages the exchange's own thread, which starts on first use unless the application runs the agent itself. Any thread
 * may call this class.
 *
 * <p>The thread runs the application's code, so it ignores interrupts and survives anything that this code throws. An
 * {@link org.agrona.concurrent.AgentRunner} does neither.
 */
final class ExchangeThread implements AutoCloseable {
    private static final int CLOSE_TIMEOUT_MS = (int) TimeUnit.MINUTES.toMillis(1);

    private final ExchangeAgent agent;
    private final EntryGuard guard;
    private final Consumer<String> messages;
    private final ThreadCpus cpus;
    private final Consumer<Throwable> onFailure;
    private final AtomicLong cycles = new AtomicLong();
    private Thread runner;
    private volatile boolean isStopping;
    private boolean isCallers;

    ExchangeThread(
        final ExchangeAgent agent,
        final EntryGuard guard,
        final EmbeddedConfig config,
        final Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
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
        final Thread thread = cpus.newExchangeThread(this::run, agent.roleName());
        guard.own(thread);
        thread.start();
        runner = thread;
        StallWatch.start(thread, cycles::getOpaque, messages);
    }

    private void run() {
        try {
            final IdleStrategy idle = new BackoffIdleStrategy();
            while (!isStopping && !agent.isEnded()) {
                // A pending interrupt would fail the application's next blocking call, and prevent parking.
                Thread.interrupted();
                cycles.setOpaque(cycles.getPlain() + 1);
                idle.idle(doWork());
            }
        } catch (final Throwable t) {
            onFailure.accept(t);
        } finally {
            closeAgent();
        }
    }

    private int doWork() {
        try {
            return agent.doWork();
        } catch (final RuntimeException e) {
            onError(e);
            return 0;
        }
    }

    private void closeAgent() {
        try {
            agent.onClose();
        } catch (final Throwable t) {
            onError(t);
        }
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
            final Thread running = runner();
            if (running == null) {
                throw new EverbookException("the application runs the exchange's agent: close its runner first");
            }
            isStopping = true;
            LockSupport.unpark(running);
            join(running);
        }
    }

    /** Waits despite interrupts, because the journal must stay open while the thread writes to it. */
    private void join(final Thread running) {
        boolean isInterrupted = false;
        while (running.isAlive()) {
            try {
                running.join(CLOSE_TIMEOUT_MS);
                if (running.isAlive()) {
                    messages.accept("the exchange's thread has not ended yet");
                    running.interrupt();
                }
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        CallGuard.restoreInterrupt(isInterrupted);
    }

    private synchronized Thread runner() {
        return runner;
    }
}
