package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.EverbookException;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.engine.MatchingEngine;
import io.everbook.logging.Log;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import io.everbook.site.service.SiteResources;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs an exchange as a site. The site's threads never run the application's code: they pass each result to the
 * callback thread, which completes the future.
 */
final class SiteBackend implements Backend {
    /** A read that no engine has taken after this time is tried again, so that it notices a close or its timeout. */
    private static final long READ_ATTEMPT_MS = 500;
    private static final long READ_RETRY_MS = 5;

    private final CallbackThread callbacks = new CallbackThread("everbook-futures");
    private final Executor later = CompletableFuture.delayedExecutor(READ_RETRY_MS, TimeUnit.MILLISECONDS, callbacks);
    private final Semaphore room = new Semaphore(MAX_WAITING);
    private final Map<Integer, Integer> participants = new ConcurrentHashMap<>();
    private final long timeoutNs;
    private final Listener listener;
    private final Site site;
    private final SiteResources resources;
    private final SiteAgent agent;

    SiteBackend(final SiteConfig config, final long timeoutNs, final Listener listener) {
        this.timeoutNs = timeoutNs;
        this.listener = listener;
        site = Site.prepare(config);
        resources = site.resources();
        agent = new SiteAgent(resources, listener);
    }

    static NotTakenException full() {
        return new NotTakenException(TradingSession.BACK_PRESSURED,
            "not accepted: " + MAX_WAITING + " requests are waiting for the exchange; try again later");
    }

    @Override
    public void start() {
        site.joinInBackground(listener::onFailure);
        agent.start();
        callbacks.watch(Log.of(Exchange.class)::error);
    }

    /** A session that was defined just before a failover exists here only once this site leads. */
    @Override
    public CompletableFuture<Terms> open(final int session) {
        final NotTakenException refusal = agent.refusal();
        return refusal != null ? CompletableFuture.failedFuture(refusal) : read(engine -> {
            final NotTakenException passive = agent.refusal();
            if (passive != null) {
                throw passive;
            }
            if (!agent.isActive()) {
                return null;
            }
            if (engine.participantOf(session) != 0) {
                participants.put(session, engine.participantOf(session));
            }
            return Terms.of(engine, session);
        });
    }

    @Override
    public CompletableFuture<CommandOutcome> submit(final int session, final Command<?> command) {
        final EncodedCommand copy = new EncodedCommand(command, resources.config.engine().partition(), session);
        final NotTakenException refusal = agent.refusal();
        if (refusal != null || !room.tryAcquire()) {
            return CompletableFuture.failedFuture(refusal == null ? full() : refusal);
        }
        final CompletableFuture<CommandOutcome> future = newFuture();
        agent.submit(new PendingCommand(session, participants.get(session), copy, System.nanoTime() + timeoutNs,
            (outcome, failure) -> callbacks.execute(() -> complete(future, outcome, failure))));
        return future;
    }

    /** The reader may return null to be called again later. */
    @Override
    public <T> CompletableFuture<T> read(final Function<MatchingEngine, T> reader) {
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(full());
        }
        final CompletableFuture<T> future = newFuture();
        attempt(engine -> agent.isCurrent(engine) ? reader.apply(engine) : null, future, System.nanoTime() + timeoutNs);
        return future;
    }

    private <T> void attempt(
        final Function<MatchingEngine, T> reader, final CompletableFuture<T> future, final long deadlineNs) {
        if (resources.isClosing() || resources.state.standing().state().isFinal()
            || System.nanoTime() - deadlineNs > 0) {
            complete(future, null, new EverbookException("site " + resources.config.name() + " cannot respond: "
                + agent.whyNotReady()));
            return;
        }
        resources.state.localReads().submit(reader).completeOnTimeout(null, READ_ATTEMPT_MS, TimeUnit.MILLISECONDS)
            .whenCompleteAsync((result, failure) -> {
                if (result == null && failure == null) {
                    later.execute(() -> attempt(reader, future, deadlineNs));
                } else {
                    complete(future, result, failure instanceof CompletionException ? failure.getCause() : failure);
                }
            }, callbacks);
    }

    private <T> void complete(final CompletableFuture<T> future, final T result, final Throwable failure) {
        room.release();
        if (failure == null) {
            future.complete(result);
        } else {
            future.completeExceptionally(failure);
        }
    }

    @Override
    public boolean isCompletingThread() {
        return callbacks.isCurrent();
    }

    @Override
    public boolean isActive() {
        return agent.isActive();
    }

    @Override
    public Optional<String> leader() {
        return agent.leader();
    }

    @Override
    public Path directory() {
        return resources.config.directory();
    }

    @Override
    public boolean hasJournal() {
        return resources.state.read().sequence() > 0;
    }

    /** A site's journal holds only committed records. After a power cut, it receives the same ones again. */
    @Override
    public void sync() {
    }

    @Override
    public void close() {
        CloseHelper.closeAll(agent, site, callbacks);
    }
}
