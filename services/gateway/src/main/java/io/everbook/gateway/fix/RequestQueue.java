package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.upstream.RequestCallback;
import io.everbook.gateway.upstream.RequestCorrelator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps a connection's messages in order on their way into the journal. A message that must wait for a decision holds
 * back all later ones, because the record of a message marks every earlier message as received. Messages that do not
 * depend on each other are pipelined. It runs on the gateway's thread.
 */
final class RequestQueue {
    private final Deque<BooleanSupplier> steps = new ArrayDeque<>();
    private final Map<Object, Integer> undecidedKeys = new HashMap<>();
    private final RequestCorrelator correlator;
    private final int session;
    private final BooleanSupplier isWanted;
    private final RequestCallback owner;
    private int undecided;
    private boolean hasFailed;

    /** The owner is notified of a command that fails. Nothing is sent after that. */
    RequestQueue(
        final RequestCorrelator correlator, final int session, final BooleanSupplier isWanted,
        final RequestCallback owner) {
        this.correlator = correlator;
        this.session = session;
        this.isWanted = isWanted;
        this.owner = owner;
    }

    /** Adds a step. In its turn it is called, and again after each decision, until it returns true. */
    void add(final BooleanSupplier step) {
        steps.addLast(step);
        if (steps.size() == 1) {
            advance();
        }
    }

    /** Runs an action once all earlier messages have been submitted. */
    void inTurn(final Runnable action) {
        add(() -> {
            action.run();
            return true;
        });
    }

    private void advance() {
        while (!hasFailed && !steps.isEmpty() && steps.getFirst().getAsBoolean()) {
            steps.removeFirst();
        }
    }

    int undecided() {
        return undecided;
    }

    boolean isAnyUndecided(final List<?> keys) {
        return keys.stream().anyMatch(undecidedKeys::containsKey);
    }

    /** Submits a command of the current step. The keys are the names and ids of the order that it concerns. */
    void submit(final Command<?> command, final Memo memo, final List<?> keys, final Consumer<Decision> then) {
        submit(command, memo, keys, null, then);
    }

    /** Submits a command whose decision waits for pending cancels of the selected orders. Null selects none. */
    void submit(
        final Command<?> command, final Memo memo, final List<?> keys, final Predicate<Order> awaited,
        final Consumer<Decision> then) {
        submit(command, memo, keys, awaited, then, null);
    }

    private void submit(
        final Command<?> command, final Memo memo, final List<?> keys, final Predicate<Order> awaited,
        final Consumer<Decision> then, final RequestCallback request) {
        undecided++;
        keys.forEach(key -> undecidedKeys.merge(key, 1, Integer::sum));
        correlator.submit(session, command, memo, isWanted, new RequestCallback() {
            @Override
            public void onDecided(final Decision decision) {
                undecided--;
                keys.forEach(key -> undecidedKeys.compute(key, (same, count) -> count == 1 ? null : count - 1));
                if (request != null) {
                    request.onDecided(decision);
                }
                then.accept(decision);
                advance();
            }

            @Override
            public Predicate<Order> awaitedCancels() {
                return awaited;
            }

            @Override
            public void onFailed(final String reason, final boolean isInDoubt) {
                hasFailed = true;
                if (request != null) {
                    request.onFailed(reason, isInDoubt);
                }
                owner.onFailed(reason, isInDoubt);
            }
        });
    }

    /** Submits the last command of a request, and notifies the request and the owner of its outcome. */
    void finish(final Command<?> command, final Memo memo, final List<?> keys, final RequestCallback request) {
        submit(command, memo, keys, null, owner::onDecided, request);
    }
}
