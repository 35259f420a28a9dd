package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;

/** Fetches objects in parallel and returns them in order, so that a distant target costs few round trips. */
final class ReadAhead<T> implements AutoCloseable {
    private static final int REQUESTS = 32;
    /** A large object counts as this many requests, which bounds the memory. */
    private static final int LARGE = 4;

    private final ExecutorService threads = Executors.newFixedThreadPool(REQUESTS, task -> {
        final Thread thread = new Thread(task, "backup-read");
        thread.setDaemon(true);
        return thread;
    });
    private final Deque<Future<byte[]>> running = new ArrayDeque<>();
    private final List<T> objects;
    private final Predicate<T> isLarge;
    private final Function<T, byte[]> fetch;
    private int returned;
    private int load;

    ReadAhead(final List<T> objects, final Predicate<T> isLarge, final Function<T, byte[]> fetch) {
        this.objects = objects;
        this.isLarge = isLarge;
        this.fetch = fetch;
    }

    /** Returns the next object's content, or throws what fetching it threw. */
    byte[] next() {
        while (load < REQUESTS && returned + running.size() < objects.size()) {
            final T object = objects.get(returned + running.size());
            load += weight(object);
            running.add(threads.submit(() -> fetch.apply(object)));
        }
        load -= weight(objects.get(returned++));
        try {
            return running.remove().get();
        } catch (final ExecutionException ex) {
            if (ex.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) ex.getCause();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new EverbookException("reading the backup was interrupted", ex);
        }
    }

    private int weight(final T object) {
        return isLarge.test(object) ? LARGE : 1;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
