package io.everbook.site.state;

import io.everbook.engine.MatchingEngine;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Passes reads of the engine to the service's thread, which runs them between commands. They are spaced out, so that
 * matching keeps most of that thread however many requesters there are.
 */
public final class EngineReads {
    static final int CAPACITY = 32;
    static final long INTERVAL_NS = 2_000_000;

    private final Queue<Read<?>> waiting = new ManyToOneConcurrentArrayQueue<>(CAPACITY);
    private long lastNs;

    private record Read<T>(Function<MatchingEngine, T> reader, CompletableFuture<T> result) {
        /** A read changes nothing, so its failure must not halt the site. */
        void run(final MatchingEngine engine) {
            try {
                result.complete(reader.apply(engine));
            } catch (final RuntimeException | AssertionError ex) {
                result.completeExceptionally(ex);
            }
        }
    }

    /** Queues a read, from any thread. The result is null if too many reads are waiting. */
    public <T> CompletableFuture<T> submit(final Function<MatchingEngine, T> reader) {
        final Read<T> read = new Read<>(reader, new CompletableFuture<>());
        return waiting.offer(read) ? read.result() : CompletableFuture.completedFuture(null);
    }

    /** Runs at most one read, on the engine's thread. It neither allocates nor locks while none is waiting. */
    public int poll(final MatchingEngine engine, final long nowNs) {
        final Read<?> read = Math.abs(nowNs - lastNs) < INTERVAL_NS ? null : waiting.poll();
        if (read == null) {
            return 0;
        }
        lastNs = nowNs;
        read.run(engine);
        return 1;
    }
}
