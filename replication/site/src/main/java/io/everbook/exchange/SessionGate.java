package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.NotTakenException;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.Feature;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.session.Role;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Holds back a session's first commands until the session is open and remembers the ids of its closed orders, without
 * which a retried order could trade twice. Thread safe.
 */
final class SessionGate {
    private final Queue<Held> held = new ArrayDeque<>();
    private final Backend backend;
    private final int session;
    private final int clientIdWindow;
    private final Supplier<CompletableFuture<Backend.Terms>> opener;
    private boolean isOpening;
    private volatile boolean isOpen;

    private record Held(Command<?> command, CompletableFuture<CommandOutcome> outcome) {
    }

    SessionGate(
        final Backend backend, final int session, final int clientIdWindow,
        final Supplier<CompletableFuture<Backend.Terms>> opener) {
        this.opener = opener;
        this.backend = backend;
        this.session = session;
        this.clientIdWindow = clientIdWindow;
    }

    CompletableFuture<CommandOutcome> submit(final Command<?> command) {
        return isOpen ? backend.submit(session, command) : hold(command);
    }

    private CompletableFuture<CommandOutcome> hold(final Command<?> command) {
        final Held next = new Held(new EncodedCommand(command, 0, session), backend.newFuture());
        final boolean isFirst;
        synchronized (held) {
            if (isOpen) {
                return backend.submit(session, command);
            }
            if (held.size() == Backend.MAX_WAITING) {
                return CompletableFuture.failedFuture(SiteBackend.full());
            }
            held.add(next);
            isFirst = !isOpening;
            isOpening = true;
        }
        if (isFirst) {
            opener.get().thenCompose(this::protect).whenComplete((done, failure) -> release(failure));
        }
        return next.outcome();
    }

    private CompletableFuture<?> protect(final Backend.Terms terms) {
        if (terms.session() == null) {
            throw refusal("it does not exist");
        }
        if (terms.clientIdWindow() >= clientIdWindow || (terms.session().roles() & Role.TRADER) == 0) {
            return CompletableFuture.completedFuture(null);
        }
        if (!Feature.VENUE_RULES.isIn(terms.logicVersion())) {
            throw refusal("a retried order could trade twice at logic version " + terms.logicVersion()
                + "; set exchange.logicVersion=" + MatchingEngine.LOGIC_VERSION + ", or exchange.clientIdWindow=0 to"
                + " accept that");
        }
        return backend.submit(session, new SetClientIdWindow().orders(clientIdWindow)).thenAccept(outcome -> {
            if (!outcome.isAccepted()) {
                throw refusal("its SetClientIdWindow was rejected with " + outcome.reason());
            }
        });
    }

    /** Futures are completed outside the lock, because they run the application's code. */
    private void release(final Throwable failure) {
        for (Held next = take(failure); next != null; next = take(failure)) {
            final CompletableFuture<CommandOutcome> outcome = next.outcome();
            if (failure != null) {
                outcome.completeExceptionally(notTaken(failure));
            } else {
                backend.submit(session, next.command()).whenComplete((result, thrown) -> {
                    if (thrown == null) {
                        outcome.complete(result);
                    } else {
                        outcome.completeExceptionally(thrown);
                    }
                });
            }
        }
    }

    private Held take(final Throwable failure) {
        synchronized (held) {
            if (held.isEmpty()) {
                isOpening = false;
                isOpen = failure == null;
            }
            return held.poll();
        }
    }

    /** The held commands were never sent, whatever became of the command that was to precede them. */
    private NotTakenException notTaken(final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof NotTakenException refusal ? refusal : new NotTakenException(
            TradingSession.NOT_CONNECTED, "not accepted: cannot open session " + session + ": " + cause.getMessage());
    }

    private NotTakenException refusal(final String reason) {
        return new NotTakenException(TradingSession.CLOSED, "not accepted: cannot open session " + session + ": "
            + reason);
    }
}
