package io.everbook.site.inquiry;

import io.everbook.api.ParticipantKey;
import io.everbook.site.query.StateClient;
import io.everbook.site.state.EngineReads;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;

/**
 * Passes the reads of pages to the engine's thread. The reads of sessions wait here for their turn and their quota, so
 * that an operator's read never has more than a few of them ahead of it. Used by the inquiry thread.
 */
final class PageReads {
    private static final int OF_SESSIONS_AT_ONCE = 4;

    /** It has at most one read of each {@link StateJob}, so requesters take turns. */
    private final Queue<Read> waiting = new ArrayDeque<>();
    private final List<CompletableFuture<?>> running = new ArrayList<>();
    private final EngineReads engine;
    private final IntPredicate quota;

    private record Read(StateRequest request, ParticipantKey key, CompletableFuture<StateClient.Page> page) {
    }

    /** The predicate charges one page to a participant, and is false if its quota is exhausted. */
    PageReads(final EngineReads engine, final IntPredicate quota) {
        this.engine = engine;
        this.quota = quota;
    }

    CompletableFuture<StateClient.Page> ofOperator(final StateRequest request, final ParticipantKey key) {
        final Read read = new Read(request, key, new CompletableFuture<>());
        start(read);
        return read.page;
    }

    /** Cancelling the future withdraws a read that is still waiting. */
    CompletableFuture<StateClient.Page> ofSession(final StateRequest request, final ParticipantKey key) {
        final Read read = new Read(request, key, new CompletableFuture<>());
        waiting.add(read);
        return read.page;
    }

    int poll() {
        running.removeIf(CompletableFuture::isDone);
        if (waiting.isEmpty()) {
            return 0;
        }
        final int before = running.size();
        for (final Iterator<Read> reads = waiting.iterator(); reads.hasNext();) {
            final Read read = reads.next();
            if (read.page.isCancelled()) {
                reads.remove();
            } else if (running.size() < OF_SESSIONS_AT_ONCE && quota.test(read.key.participant())) {
                reads.remove();
                running.add(start(read));
            }
        }
        return running.size() - before;
    }

    /** The inquiry thread parks while it is idle, so the engine's thread wakes it when the page is ready. */
    private CompletableFuture<?> start(final Read read) {
        final Thread inquiries = Thread.currentThread();
        final CompletableFuture<StateClient.Page> result = engine.submit(state -> read.request.read(state, read.key));
        result.whenComplete((page, failure) -> {
            if (failure == null) {
                read.page.complete(page);
            } else {
                read.page.completeExceptionally(failure);
            }
            LockSupport.unpark(inquiries);
        });
        return result;
    }
}
