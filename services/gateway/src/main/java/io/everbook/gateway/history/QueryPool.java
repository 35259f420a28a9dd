package io.everbook.gateway.history;

import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A fixed number of query threads with a bounded queue, in which callers take turns. All its state belongs to the
 * gateway's thread, which therefore never waits for a query.
 */
final class QueryPool implements AutoCloseable {
    static final int CAPACITY = 2_048;

    private final Map<Object, Deque<Job>> waiting = new LinkedHashMap<>();
    private final List<Worker> workers = new ArrayList<>();
    private final Deque<Worker> idle = new ArrayDeque<>();
    private final Executor gateway;
    private int freePlaces = CAPACITY;

    /** Runs on a query thread, and returns the step that the gateway's thread runs next. It does not throw. */
    interface Job {
        Runnable run(HistoryReader reader);
    }

    private record Worker(ExecutorService thread, HistoryReader reader) {
    }

    QueryPool(final String name, final int threads, final Supplier<HistoryReader> readers, final Executor gateway) {
        this.gateway = gateway;
        for (int i = 0; i < threads; i++) {
            workers.add(
                new Worker(Executors.newSingleThreadExecutor(new DefaultThreadFactory(name, true)), readers.get()));
        }
        idle.addAll(workers);
    }

    /** A caller never holds more places than remain free, so it cannot lock out the others. */
    boolean offer(final Object caller, final Job job) {
        final Deque<Job> own = waiting.getOrDefault(caller, new ArrayDeque<>());
        if (own.size() >= freePlaces) {
            return false;
        }
        freePlaces--;
        own.addLast(job);
        waiting.put(caller, own);
        dispatch();
        return true;
    }

    private void dispatch() {
        if (idle.isEmpty() || waiting.isEmpty() || workers.isEmpty()) {
            return;
        }
        final Object caller = waiting.keySet().iterator().next();
        final Deque<Job> own = waiting.remove(caller);
        final Job job = own.removeFirst();
        if (!own.isEmpty()) {
            waiting.put(caller, own);
        }
        freePlaces++;
        final Worker worker = idle.pop();
        worker.thread().execute(() -> report(worker, job.run(worker.reader())));
    }

    private void report(final Worker worker, final Runnable next) {
        try {
            gateway.execute(() -> {
                idle.push(worker);
                dispatch();
                next.run();
            });
        } catch (final RejectedExecutionException gatewayClosed) {
            // Nobody waits for the result.
        }
    }

    /** Gives the threads a second to close their connections. One that hangs in a query closes it later. */
    @Override
    public void close() {
        final CompletableFuture<?>[] closed = workers.stream().filter(worker -> worker.reader() != null)
            .map(worker -> CompletableFuture.runAsync(worker.reader()::close, worker.thread()))
            .toArray(CompletableFuture<?>[]::new);
        workers.forEach(worker -> worker.thread().shutdown());
        workers.clear();
        CompletableFuture.allOf(closed).completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    }
}
