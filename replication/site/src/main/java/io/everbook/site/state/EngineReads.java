package io.everbook.site.state;

import io.everbook.engine.MatchingEngine;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.NanoClock;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Passes reads of the engine to the thread that applies the records, which runs one in each duty cycle. While commands
 * arrive, the reads get at most an eighth of that thread's time, however many requesters there are.
 */
public final class EngineReads {
    static final int SHARE = 8;
    /** No page needs more. A read that took longer has loaded classes or was preempted. */
    static final long LONGEST_READ_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Queue<Read<?>> waiting;
    private final NanoClock clock;
    private final Runnable wake;
    private long nextNs;
    private long lastSequence;

    private record Read<T>(Function<MatchingEngine, T> reader, CompletableFuture<T> result) {
        /** A read changes nothing, so its failure must not halt the site. */
        void run(final MatchingEngine engine) {
            try {
                if (!result.isDone()) {
                    result.complete(reader.apply(engine));
                }
            } catch (final RuntimeException | AssertionError ex) {
                result.completeExceptionally(ex);
            }
        }
    }

    /** Creates a queue of reads. {@code wake} wakes the engine's thread. */
    public EngineReads(final int capacity, final NanoClock clock, final Runnable wake) {
        waiting = new ManyToOneConcurrentArrayQueue<>(capacity);
        this.clock = clock;
        this.wake = wake;
        nextNs = clock.nanoTime();
    }

    /** Queues a read, from any thread. The result is null if too many reads are waiting. */
    public <T> CompletableFuture<T> submit(final Function<MatchingEngine, T> reader) {
        final Read<T> read = new Read<>(reader, new CompletableFuture<>());
        if (!waiting.offer(read)) {
            read.result().complete(null);
        }
        wake.run();
        return read.result();
    }

    /**
     * Runs at most one read, on the engine's thread. It neither allocates nor reads the clock while none is waiting.
     *
     * @return 1 if a read was waiting, and otherwise 0.
     */
    public int poll(final MatchingEngine engine) {
        final boolean isIdle = lastSequence == engine.sequence();
        lastSequence = engine.sequence();
        if (waiting.peek() == null) {
            return 0;
        }
        final long startNs = clock.nanoTime();
        if (isIdle || startNs - nextNs >= 0) {
            waiting.remove().run(engine);
            final long endNs = clock.nanoTime();
            nextNs = endNs + (SHARE - 1) * Math.min(endNs - startNs, LONGEST_READ_NS);
        }
        return 1;
    }
}
