package io.everbook.testkit.bench.journal;

import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.demo.FailoverRun;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Measures how fast one thread builds an outcome store from an existing journal, and then queries that store. It uses
 * its own directory and deletes it afterwards.
 */
final class StoreBenchmark implements AutoCloseable {
    private static final int ROUNDS = 3;

    private final Path directory;
    private final Path journal;
    private final Path store;
    private final long commands;
    private final JournalOrders orders;

    /**
     * Makes the journal.
     *
     * @param root a directory on the disk to measure.
     */
    StoreBenchmark(final Path root, final long commands) {
        this.commands = commands;
        directory = root.resolve("outcomes");
        journal = directory.resolve("journal");
        store = directory.resolve("store");
        try (JournaledScript exchange = new JournaledScript(journal)) {
            exchange.play(commands);
        }
        orders = JournalOrders.read(journal);
    }

    /**
     * Builds several stores in turn, the first as a warm-up.
     *
     * @return the numbers of records and orders, their median rates once the store is open, and the pause while the
     *     store copies itself.
     */
    Map<String, Object> take() {
        takeOnce();
        final double seconds =
            FailoverRun.median(IntStream.range(0, ROUNDS).mapToDouble(round -> takeOnce()).toArray());
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("recordsPerSecond", Math.round(orders.lastSequence() / seconds));
        figures.put("ordersPerSecond", Math.round(orders.count() / seconds));
        figures.put("records", orders.lastSequence());
        figures.put("orders", orders.count());
        figures.put("copyPauseMs", copyPauseMs());
        return figures;
    }

    /** Builds one store and returns the time in seconds. */
    private double takeOnce() {
        Workspace.remove(store);
        try (MeasuredStore taker = new MeasuredStore(store, journal)) {
            taker.turn();
            final long startNs = System.nanoTime();
            while (taker.sequence() < orders.lastSequence()) {
                taker.turn();
            }
            return 1 / Timed.perSecond(1, System.nanoTime() - startNs);
        }
    }

    /** Returns the longest duty cycle of a store that copies itself while it is built. */
    private double copyPauseMs() {
        Workspace.remove(store);
        long longestNs = 0;
        try (MeasuredStore taker =
            new MeasuredStore(store, journal, builder -> builder.recordsAgain(orders.lastSequence() / 2 + 1))) {
            taker.turn();
            while (taker.sequence() < orders.lastSequence()) {
                final long startNs = System.nanoTime();
                taker.turn();
                longestNs = Math.max(longestNs, System.nanoTime() - startNs);
            }
        }
        return Timed.rounded(longestNs / (double) TimeUnit.MILLISECONDS.toNanos(1));
    }

    /**
     * Opens the store that {@link #take} left for queries.
     *
     * @return the queries, which must be closed before this object.
     */
    StoreQueries queries() {
        return new StoreQueries(store, commands, orders);
    }

    @Override
    public void close() {
        Workspace.remove(directory);
    }
}
