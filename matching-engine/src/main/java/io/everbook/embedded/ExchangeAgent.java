package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.GuardedFuture;
import io.everbook.engine.Lookahead;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The duty cycle of an exchange that several threads use. It executes their requests in order, performs timed work and
 * completes their futures. A request fails immediately if the queue is full or the agent has stopped.
 */
final class ExchangeAgent implements Agent {
    private static final int BATCH = 256;

    private final EmbeddedExchange exchange;
    private final EntryGuard guard;
    private final BooleanSupplier isOwnThread;
    private final RequestQueue requests;
    private final Queue<Request> answered = new ArrayDeque<>();
    private final Set<Submitter> submitters = new LinkedHashSet<>();
    private volatile boolean closing;
    private volatile RuntimeException ended;

    ExchangeAgent(final EmbeddedExchange exchange, final EntryGuard guard, final int capacity) {
        this.exchange = exchange;
        this.guard = guard;
        isOwnThread = guard::isOwnedHere;
        requests = new RequestQueue(capacity);
    }

    /** May be called from any thread. */
    void take(final Request request) {
        if (closing && ended == null) {
            request.refuse(refusal("is closed, or its agent has stopped"));
        } else if (!offer(request)) {
            request.refuse(new NotTakenException(TradingSession.BACK_PRESSURED, "not accepted: the exchange's queue is"
                + " full with " + requests.capacity() + " commands (maxWaiting); try again later"));
        }
    }

    private static NotTakenException refusal(final String reason) {
        return new NotTakenException(TradingSession.CLOSED, "not accepted: the exchange " + reason);
    }

    /** May be called from any thread. */
    <T> CompletableFuture<T> ask(final Function<? super EmbeddedExchange, T> question) {
        final ExchangeCall<T> asked = new ExchangeCall<>(exchange, this, question);
        take(asked);
        return asked.future();
    }

    /** Returns a future for which the exchange's thread cannot wait. May be called from any thread. */
    <T> CompletableFuture<T> newFuture() {
        return new GuardedFuture<>(isOwnThread);
    }

    boolean isAlive() {
        return exchange.isAlive();
    }

    boolean isEnded() {
        return ended != null;
    }

    /** May be called from any thread. */
    boolean offer(final Request request) {
        final boolean taken = requests.offer(request);
        if (ended != null) {
            refuseAll();
        }
        return taken;
    }

    private synchronized void refuseAll() {
        for (Request request = requests.poll(); request != null; request = requests.poll()) {
            request.refuse(ended);
        }
    }

    @Override
    public void onStart() {
        guard.ownWhenLeft();
    }

    @Override
    public int doWork() {
        if (ended != null) {
            throw new AgentTerminationException();
        }
        try {
            return runWaiting() + exchange.poll();
        } catch (final Throwable t) {
            if (exchange.isAlive()) {
                throw survivable(t);
            }
            end(t);
            throw new AgentTerminationException(t);
        } finally {
            answer();
        }
    }

    /** A runner ends its thread after an Error, an InterruptedException or an AgentTerminationException. */
    private static RuntimeException survivable(final Throwable thrown) {
        return thrown instanceof RuntimeException plain && !(thrown instanceof AgentTerminationException) ? plain
            : new EverbookException(thrown.toString(), thrown);
    }

    private int runWaiting() {
        int work = 0;
        for (; work < BATCH && ended == null && requests.peek(0) != null; work++) {
            if (work % Lookahead.COMMANDS == 0 && requests.peek(1) != null && exchange.isAlive()) {
                loadAhead(exchange.readable().lookahead());
            }
            requests.poll().run();
        }
        return work;
    }

    private void loadAhead(final Lookahead lookahead) {
        for (int place = 0; place < Lookahead.COMMANDS && requests.peek(place) != null; place++) {
            requests.peek(place).addTo(lookahead);
        }
        lookahead.load();
    }

    void answered(final Request request) {
        answered.add(request);
    }

    private void answer() {
        for (Request request = answered.poll(); request != null; request = answered.poll()) {
            request.answer();
        }
    }

    void add(final Submitter submitter) {
        submitters.add(submitter);
    }

    void remove(final Submitter submitter) {
        submitters.remove(submitter);
    }

    /**
     * Runs a function on the exchange's thread after all earlier requests, and waits for the result. If the calling
     * thread may use the exchange, it runs the function directly.
     */
    <T> T await(final Function<? super EmbeddedExchange, T> question) {
        final ExchangeCall<T> asked = new ExchangeCall<>(exchange, this, question);
        if (guard.isOwnedElsewhere()) {
            while (!offer(asked)) {
                Thread.yield();
            }
        } else {
            guard.requireOutside();
            runAll();
            asked.run();
            answer();
        }
        return result(asked.future());
    }

    private static <T> T result(final CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (final CompletionException e) {
            LangUtil.rethrowUnchecked(e.getCause());
            throw e;
        }
    }

    private void runAll() {
        while (!requests.isEmpty()) {
            final Request request = requests.poll();
            if (request != null) {
                request.run();
            }
        }
    }

    /** Decides the accepted requests, completes all outstanding ones, and releases the exchange for any thread. */
    @Override
    public void onClose() {
        closing = true;
        Throwable failure = null;
        while (exchange.isAlive() && !requests.isEmpty()) {
            failure = tryTo(this::runAll, failure);
        }
        if (exchange.isAlive()) {
            failure = tryTo(exchange::commit, failure);
        }
        guard.disown();
        end(failure);
        if (failure != null) {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    /** Completes the decided requests, and refuses all others from now on. */
    void end(final Throwable cause) {
        if (ended == null) {
            ended = refusal(exchange.isAlive() || cause == null ? "is closed, or its agent has"
                + " stopped" : "failed: " + cause);
        }
        refuseAll();
        answer();
        List.copyOf(submitters).forEach(submitter -> submitter.refuseWaiting(cause));
    }

    private static Throwable tryTo(final Runnable work, final Throwable earlier) {
        try {
            work.run();
            return earlier;
        } catch (final Throwable t) {
            return earlier == null ? t : earlier;
        }
    }

    @Override
    public String roleName() {
        return "everbook-exchange";
    }
}
