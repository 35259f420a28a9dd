package io.everbook.testkit.bench.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** An application's thread that submits commands through one of the APIs. A rejection ends the measurement. */
interface Caller {
    void submit(Command<?> command);

    /** Waits until no more than so many commands lack their outcome. */
    void await(int inFlight);

    /** Spinning would take one of two cores from the site. */
    static IdleStrategy idleStrategy() {
        return new BackoffIdleStrategy(10, 5, 1_000, 50_000);
    }

    private static void requireAccepted(final Reason reason) {
        if (reason != Reason.NONE) {
            throw new EverbookException("a command of the benchmark was rejected with " + reason);
        }
    }

    /** Waits for futures. */
    final class Waiting implements Caller {
        private final Queue<CompletableFuture<CommandOutcome>> outcomes = new ArrayDeque<>();
        private final Function<Command<?>, CompletableFuture<CommandOutcome>> api;

        Waiting(final Function<Command<?>, CompletableFuture<CommandOutcome>> api) {
            this.api = api;
        }

        @Override
        public void submit(final Command<?> command) {
            outcomes.add(api.apply(command));
        }

        @Override
        public void await(final int inFlight) {
            while (outcomes.size() > inFlight) {
                requireAccepted(outcomes.remove().join().reason());
            }
        }
    }

    /** Polls a session. */
    final class Polling implements Caller {
        static final EventListener LISTENER = new EventListener() {
            @Override
            public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
                requireAccepted(reason);
            }
        };

        private final IdleStrategy idle = idleStrategy();
        private final TradingSession session;

        Polling(final TradingSession session) {
            this.session = session;
        }

        @Override
        public void submit(final Command<?> command) {
            for (long result = session.submit(command); result < 0; result = session.submit(command)) {
                if (result == TradingSession.CLOSED) {
                    throw new EverbookException("the benchmark's session was closed");
                }
                idle.idle(session.poll());
            }
        }

        @Override
        public void await(final int inFlight) {
            while (session.unanswered() > inFlight) {
                idle.idle(session.poll());
            }
        }
    }
}
