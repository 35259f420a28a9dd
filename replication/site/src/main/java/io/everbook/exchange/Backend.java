package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.internal.GuardedFuture;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * What differs between an exchange that runs alone and a site. Any thread may call these methods, and only
 * {@link #sync} and {@link #close} block. Futures complete on a thread that may run the application's code.
 */
interface Backend extends AutoCloseable {
    /** The most commands and reads that may wait. */
    int MAX_WAITING = 4096;

    /** Receives the changes of the backend's state. Its methods must not block. */
    interface Listener {
        void onRole(boolean isActive);

        void onFailure(Throwable cause);
    }

    /** A session's settings, which are null if it does not exist, and the logic version in force. */
    record Terms(VenueView.SessionTerms session, int clientIdWindow, int logicVersion) {
        static Terms of(final MatchingEngine engine, final int session) {
            return new Terms(
                engine.venue().session(session), engine.venue().clientIdWindow(session), engine.logicVersion());
        }
    }

    /** Starts reporting to the listener. */
    void start();

    /** Prepares a session for {@link #submit}, once this instance is active. */
    CompletableFuture<Terms> open(int session);

    /** Copies and submits a command of a session that has been opened. */
    CompletableFuture<CommandOutcome> submit(int session, Command<?> command);

    /** Runs a function between two commands. It must take a bounded time, and must not return null. */
    <T> CompletableFuture<T> read(Function<MatchingEngine, T> reader);

    /** Whether the caller is the thread that completes this backend's futures. */
    boolean isCompletingThread();

    /** Returns a future for which that thread cannot wait. */
    default <T> CompletableFuture<T> newFuture() {
        return new GuardedFuture<>(this::isCompletingThread);
    }

    boolean isActive();

    Optional<String> leader();

    /** The directory that holds the journal and the snapshots. */
    Path directory();

    /** Whether the journal has been recovered, so that it may be read. */
    boolean hasJournal();

    /** Ensures that only a promotion can take back the records that have been read so far. */
    void sync();

    @Override
    void close();
}
