package io.everbook.testkit.bench.snapshot;

import io.everbook.api.CancelOrder;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how long a background snapshot pauses matching: the time to request it, and the slowest command while the
 * journal is synced and the snapshot is written. The baselines are a snapshot written on the matching thread and the
 * slowest command without a snapshot. It runs on one thread, which pauses between commands.
 */
final class SnapshotPause implements AutoCloseable {
    /** The engine's capacity beyond the resting orders. */
    static final int SPARE_ORDERS = 1 << 16;

    private static final int SESSION = 10;
    private static final int INSTRUMENT = 7;
    private static final int PRICES = 1_000;
    private static final long BETWEEN_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long BETWEEN_SNAPSHOTS_NS = TimeUnit.SECONDS.toNanos(1);

    private final NewOrder order = new NewOrder().instrument(INSTRUMENT).quantity(10);
    private final CancelOrder cancel = new CancelOrder().instrument(INSTRUMENT);
    private final EngineConfig engine;
    private final Path directory;
    private final EmbeddedExchange exchange;
    private final TradingSession session;
    private Path newest;
    private long entered;
    private long cancelled;

    /**
     * Fills a book.
     *
     * @param directory an empty directory for the journal.
     * @param orders the number of resting orders.
     */
    SnapshotPause(final Path directory, final int orders) {
        this.directory = directory;
        engine = EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).maxOrders(orders + SPARE_ORDERS)
            .conclude();
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(engine)
            .clock(SystemEpochNanoClock.INSTANCE::nanoTime).conclude());
        define();
        session = exchange.logon(SESSION, new EventListener() { });
        while (entered < orders) {
            enter();
        }
        newest = exchange.snapshot().join();
    }

    /**
     * The timing of one snapshot.
     *
     * @param askNs the time to request it.
     * @param worstNs the time of the slowest command while it was written.
     * @param commands the number of commands in that period.
     */
    record Taken(long askNs, long worstNs, long commands) {
        long pauseNs() {
            return Math.max(askNs, worstNs);
        }
    }

    /** Writes a background snapshot while commands are processed. */
    Taken take() {
        slowest(System.nanoTime() + BETWEEN_SNAPSHOTS_NS, null);
        final long before = entered + cancelled;
        final long startNs = System.nanoTime();
        final CompletableFuture<Path> done = exchange.snapshot();
        final long askNs = System.nanoTime() - startNs;
        final long worstNs = slowest(Long.MAX_VALUE, done);
        newest = done.join();
        return new Taken(askNs, worstNs, entered + cancelled - before);
    }

    /** Returns the time of the slowest command in a period without a snapshot, in nanoseconds. */
    long undisturbed(final long forNs) {
        return slowest(System.nanoTime() + forNs, null);
    }

    /**
     * Writes the same snapshot on the calling thread, as a baseline.
     *
     * @return the time in nanoseconds.
     */
    long onThisThread() {
        final SnapshotFile file = SnapshotFile.load(newest);
        final MatchingEngine same = file.restore(engine);
        final long startNs = System.nanoTime();
        SnapshotFile.write(same, file.chain(), directory.resolve("before"), StopPoints.NONE);
        return System.nanoTime() - startNs;
    }

    @Override
    public void close() {
        exchange.close();
    }

    private long slowest(final long untilNs, final CompletableFuture<?> done) {
        long worstNs = 0;
        while (done == null ? System.nanoTime() < untilNs : !done.isDone()) {
            final long startNs = System.nanoTime();
            enter();
            cancel();
            worstNs = Math.max(worstNs, System.nanoTime() - startNs);
            LockSupport.parkNanos(BETWEEN_NS);
        }
        return worstNs;
    }

    private void enter() {
        entered++;
        session.submit(order.clientOrderId(1, entered).limit(1 + entered % PRICES));
    }

    private void cancel() {
        cancelled++;
        session.submit(cancel.clientOrderId(1, cancelled));
    }

    private void define() {
        try (TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { })) {
            operator.submit(new DefineParticipant().participant(2));
            operator.submit(new DefineSession().newSession(SESSION).participant(2).window(64).trader(true));
            operator.submit(new DefineInstrument().instrument(INSTRUMENT));
        }
    }
}
