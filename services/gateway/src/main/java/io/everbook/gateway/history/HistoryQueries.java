package io.everbook.gateway.history;

import io.everbook.gateway.state.ExchangeView;
import org.agrona.CloseHelper;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs history queries on other threads. Signed and public queries have separate threads and connections, and queries
 * of copied memory never wait behind the database. The gateway's thread submits queries and receives their results.
 */
public final class HistoryQueries implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long WARNING_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Audience, QueryPool> ofMemory = new EnumMap<>(Audience.class);
    private final Map<Audience, QueryPool> ofDatabase = new EnumMap<>(Audience.class);
    private final ExchangeView exchange;
    private final Database database;
    private final ScheduledExecutorService gateway;
    private final Consumer<String> warnings;
    private long warnedNs = System.nanoTime() - WARNING_NS;
    private volatile boolean isClosed;

    /** Who sent a query. */
    public enum Audience { CUSTOMER, PUBLIC }

    /** The sender of a query. Senders with different keys take turns. */
    public record Caller(Audience audience, Object key) {
    }

    /** The source of connections, and the settings for their use. */
    public record Database(Supplier<HistoryReader> readers, int threads, int timeoutMs, long sinceNs) {
    }

    /** The database is null if the gateway has none. Threads and connections start with their first query. */
    public HistoryQueries(
        final ExchangeView exchange, final Database database, final ScheduledExecutorService gateway,
        final Consumer<String> warnings) {
        this.exchange = exchange;
        this.database = database;
        this.gateway = gateway;
        this.warnings = warnings;
        for (final Audience audience : Audience.values()) {
            final String name = "query-" + audience.name().toLowerCase(Locale.ROOT);
            ofMemory.put(audience, new QueryPool(name, 1, () -> null, gateway));
            if (database != null) {
                ofDatabase.put(audience, new QueryPool(name, database.threads(), database.readers(), gateway));
            }
        }
    }

    /** Whether the gateway has a database. */
    public boolean hasDatabase() {
        return database != null;
    }

    /** {@return the declared beginning of history, or 0} */
    public long sinceNs() {
        return database == null ? 0 : database.sinceNs();
    }

    /** Runs work that needs no database. Exactly one of the two callbacks follows. */
    public <T> void compute(
        final Caller caller, final Supplier<T> work, final Consumer<T> then, final Consumer<HistoryException> failed) {
        new Query<>(then, failed).submit(ofMemory, caller, none -> work.get());
    }

    /**
     * Runs a query once the database has all records that the gateway has now. Exactly one of the two callbacks follows
     * within the timeout, whatever the database does.
     */
    public <T> void read(
        final Caller caller, final Function<HistoryReader, T> work, final Consumer<T> then,
        final Consumer<HistoryException> failed) {
        final long sequence = exchange.sequence();
        final long checksum = exchange.chain();
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(database.timeoutMs());
        final Query<T> query = new Query<>(then, failed);
        query.timeout = gateway.schedule(query::onTimeout, database.timeoutMs(), TimeUnit.MILLISECONDS);
        query.submit(ofDatabase, caller, reader -> {
            while (!query.isAnswered && !isClosed) {
                try {
                    query.isBehind = !reader.begin(sequence, checksum, deadlineNs);
                    if (!query.isBehind) {
                        return work.apply(reader);
                    }
                } finally {
                    reader.end();
                }
                LockSupport.parkNanos(POLL_NS);
            }
            throw HistoryException.late();
        });
    }

    private void warn(final HistoryException failure) {
        final long nowNs = System.nanoTime();
        if (failure.kind() == HistoryException.Kind.UNAVAILABLE && nowNs - warnedNs >= WARNING_NS) {
            warnedNs = nowNs;
            warnings.accept(failure.getMessage() + (failure.getCause() == null ? "" : " " + failure.getCause()));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        CloseHelper.closeAll(ofMemory.values());
        CloseHelper.closeAll(ofDatabase.values());
    }

    private final class Query<T> {
        private final Consumer<T> then;
        private final Consumer<HistoryException> failed;
        private Future<?> timeout;
        private volatile boolean isAnswered;
        private volatile boolean isBehind;

        Query(final Consumer<T> then, final Consumer<HistoryException> failed) {
            this.then = then;
            this.failed = failed;
        }

        void submit(final Map<Audience, QueryPool> pools, final Caller caller, final Function<HistoryReader, T> work) {
            if (!pools.get(caller.audience()).offer(caller.key(), reader -> run(work, reader))) {
                fail(HistoryException.busy());
            }
        }

        private Runnable run(final Function<HistoryReader, T> work, final HistoryReader reader) {
            try {
                final T result = work.apply(reader);
                return () -> answer(() -> then.accept(result));
            } catch (final Throwable ex) {
                return () -> fail(ex instanceof HistoryException known ? known : HistoryException.failed(ex));
            }
        }

        void onTimeout() {
            fail(isBehind ? HistoryException.behind() : HistoryException.late());
        }

        private void fail(final HistoryException failure) {
            answer(() -> {
                warn(failure);
                failed.accept(failure);
            });
        }

        private void answer(final Runnable callback) {
            if (!isAnswered && !isClosed) {
                isAnswered = true;
                if (timeout != null) {
                    timeout.cancel(false);
                }
                callback.run();
            }
        }
    }
}
