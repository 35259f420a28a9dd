package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineAccess;
import io.everbook.embedded.Submitter;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalForce;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Runs an exchange without replication, on the thread of an {@link EmbeddedExchange}. */
final class EmbeddedBackend implements Backend {
    private final Map<Integer, Submitter> submitters = new ConcurrentHashMap<>();
    private final Listener listener;
    private final EmbeddedExchange exchange;
    private final Thread thread;

    EmbeddedBackend(final EmbeddedConfig.Builder config, final Listener listener) {
        this.listener = listener;
        exchange = EmbeddedExchange.open(config.maxWaiting(MAX_WAITING).onFatalError(listener::onFailure).conclude());
        // The first call starts the exchange's thread, which also performs the timed work.
        thread = exchange.call(started -> Thread.currentThread()).join();
    }

    @Override
    public void start() {
        listener.onRole(true);
    }

    @Override
    public CompletableFuture<Terms> open(final int session) {
        return exchange.call(open -> {
            if (EngineAccess.engine(open).participantOf(session) != 0) {
                submitters.put(session, open.submitter(session));
            }
            return Terms.of(EngineAccess.engine(open), session);
        });
    }

    @Override
    public CompletableFuture<CommandOutcome> submit(final int session, final Command<?> command) {
        return submitters.get(session).submit(command);
    }

    @Override
    public <T> CompletableFuture<T> read(final Function<MatchingEngine, T> reader) {
        return exchange.call(open -> reader.apply(EngineAccess.engine(open)));
    }

    @Override
    public boolean isCompletingThread() {
        return Thread.currentThread() == thread;
    }

    @Override
    public boolean isActive() {
        return exchange.isAlive();
    }

    @Override
    public Optional<String> leader() {
        return Optional.empty();
    }

    @Override
    public Path directory() {
        return exchange.config().directory();
    }

    @Override
    public boolean hasJournal() {
        return true;
    }

    /** A power cut would otherwise take records back without any trace in the journal. */
    @Override
    public void sync() {
        JournalForce.all(directory().resolve("journal"));
    }

    @Override
    public void close() {
        exchange.close();
    }
}
