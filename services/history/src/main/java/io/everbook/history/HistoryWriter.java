package io.everbook.history;

import io.everbook.api.EverbookException;
import io.everbook.api.JvmFlags;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.files.PrivateDirectories;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.history.retention.Archiver;
import io.everbook.history.sql.DatabaseException;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.history.write.ClusterSource;
import io.everbook.history.write.EmbeddedSource;
import io.everbook.history.write.Progress;
import io.everbook.history.write.RecordSource;
import io.everbook.history.write.RestartException;
import io.everbook.history.write.Timeline;
import io.everbook.history.write.WriterAgent;
import io.everbook.journal.OsLock;
import io.everbook.logging.Log;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes an exchange's orders, executions, trades, postings and candles to a SQL database, exactly once.
 *
 * <p>The writer reads the journal on its own thread, so the exchange never waits for it. It retries an unavailable
 * database without limit. If a second writer starts on the same database, that one takes over and this one stops. Any
 * thread may call the methods of this class.
 */
public final class HistoryWriter implements AutoCloseable {
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MIN_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_RETRY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long CLOSE_TIMEOUT_SECONDS = 10;
    private static final int MAX_WARNINGS = 100;
    private static final String CATCHING_UP = "the history writer has not caught up with the journal yet";

    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Set<String> warnings = new HashSet<>();
    private final Progress progress = new Progress();
    private final ResponseTimeout responseTimeout = new ResponseTimeout();
    private final HistoryConfig config;
    private final HistoryDatabase database;
    private final RecordSource source;
    private final int partition;
    private final Thread thread;
    private long retryNs = MIN_RETRY_NS;
    private boolean hasFailed;
    private volatile Archiver archiver;
    private volatile Connection connection;
    private volatile String problem = CATCHING_UP;
    private volatile boolean isClosing;

    private HistoryWriter(final HistoryConfig config, final int partition, final RecordSource source) {
        HistoryConfig.require(config.directory != null, "history.dir is required");
        JvmFlags.require();
        this.config = config;
        this.partition = partition;
        this.source = source;
        database = config.database();
        final OsLock lock = lock(config.directory);
        thread = new Thread(() -> run(lock), "history-writer");
        thread.start();
    }

    /**
     * Starts a writer for a replicated exchange, without waiting for the database or the sites.
     *
     * @param config the configuration, which must name the sites.
     * @return the writer.
     * @throws EverbookException if a setting is missing or the directory is in use.
     */
    public static HistoryWriter launch(final HistoryConfig config) {
        HistoryConfig.require(config.sites != null, "no sites are configured");
        config.engine.requirePolicies();
        return new HistoryWriter(config, config.engine.partition(),
            new ClusterSource(config.sites, config.engine, config.directory, config::warn));
    }

    /**
     * Starts a writer for an embedded exchange, without waiting for the database.
     *
     * @param config   the configuration.
     * @param exchange the exchange. The writer only reads its files.
     * @return the writer.
     * @throws EverbookException if a setting is missing or the directory is in use.
     */
    public static HistoryWriter launch(final HistoryConfig config, final EmbeddedExchange exchange) {
        return new HistoryWriter(
            config, exchange.config().engine().partition(), new EmbeddedSource(exchange.config(), config::warn));
    }

    private static OsLock lock(final Path directory) {
        try {
            // The name is a gateway's, because the two would delete each other's checkpoints.
            final OsLock lock = OsLock.tryAcquire(PrivateDirectories.create(directory).resolve("gateway.lock"));
            HistoryConfig.require(lock != null, "another history writer or a gateway uses " + directory);
            return lock;
        } catch (final IOException ex) {
            throw new EverbookException("the history writer cannot lock " + directory + ": " + ex, ex);
        }
    }

    private void run(final OsLock lock) {
        try (lock) {
            boolean isReplaced = false;
            while (!isClosing && !isReplaced) {
                isReplaced = attempt();
            }
            problem = "the history writer has stopped" + (isReplaced ? ", because another one has taken over" : "");
            if (isReplaced) {
                config.warn(problem);
            }
        } catch (final Throwable ex) {
            problem = ex instanceof EverbookException ? HistoryConfig.reworded(ex.getMessage())
                : "the history writer has failed: " + ex;
            ended.completeExceptionally(ex);
            config.warn(problem);
        }
        CloseHelper.close(archiver);
        ended.complete(null);
    }

    /** Writes until a failure or the end. Returns whether another writer has taken over. */
    private boolean attempt() {
        try (Connection opened = database.connect(true)) {
            connection = opened;
            responseTimeout.onConnected(opened);
            final Sql sql = new Sql(opened);
            Schema.open(sql, this::warnOnce);
            final Timeline timeline = new Timeline(sql, progress, config.acceptsGap, config::warn);
            if (timeline.isReplaced()) {
                return true;
            }
            write(sql, timeline);
        } catch (final SQLException | DatabaseException ex) {
            retryAfter("the history database " + database + " is not available: " + responseTimeout.onFailure(ex)
                + DatabaseException.remedy(ex));
        } catch (final RestartException ex) {
            retryAfter(ex.getMessage() + "; the history writer rebuilds its state");
        }
        return false;
    }

    private void write(final Sql sql, final Timeline timeline) throws SQLException {
        problem = CATCHING_UP;
        try (WriterAgent agent = new WriterAgent(sql, timeline, ExchangeView.ofLiveOrders(config.symbols, partition),
            source, progress, config::warn,
            new WriterAgent.Settings(config.partitionRecords, config.detail == HistoryDetail.FILLS))) {
            agent.start(config.directory);
            while (!isClosing) {
                final int work = agent.poll();
                if (agent.hasCaughtUp() && !problem.isEmpty()) {
                    if (hasFailed) {
                        Log.of(HistoryWriter.class).info("the history writer has recovered and caught up");
                    }
                    problem = "";
                    hasFailed = false;
                    warnings.clear();
                    retryNs = MIN_RETRY_NS;
                    responseTimeout.reset(connection);
                    ready.complete(null);
                }
                if (archiver == null && config.retention != null && (timeline.isClaimed() || agent.hasCaughtUp())) {
                    archiver = new Archiver(database::connect, config.retention, config::warn);
                }
                if (work == 0) {
                    LockSupport.parkNanos(SLEEP_NS);
                }
            }
            agent.finish();
        }
    }

    private void retryAfter(final String reason) {
        problem = HistoryConfig.reworded(reason);
        if (!isClosing) {
            hasFailed = true;
            warnOnce(reason);
            LockSupport.parkNanos(retryNs);
            retryNs = Math.min(2 * retryNs, MAX_RETRY_NS);
        }
    }

    /** A problem is reported again only after the writer has recovered. */
    private void warnOnce(final String text) {
        if (warnings.size() == MAX_WARNINGS) {
            warnings.clear();
        }
        if (warnings.add(text)) {
            config.warn(text);
        }
    }

    /** {@return whether the last attempt to export and drop an expired partition has failed} */
    public boolean isRetentionFailing() {
        return archiver != null && archiver.isFailing();
    }

    /** {@return the writer's current status} */
    public HistoryStatus status() {
        return new HistoryStatus(problem, progress.sequence(), progress.lagNs(), progress.rows(), progress.losses());
    }

    /**
     * Blocks until the rows of a record are committed.
     *
     * @param sequence the record's sequence.
     * @param timeout  the longest time to wait.
     * @return false if the time has passed, the writer has stopped or the calling thread is interrupted.
     * @throws EverbookException if the writer has failed.
     */
    public boolean awaitSequence(final long sequence, final Duration timeout) {
        final long startNs = System.nanoTime();
        while (progress.sequence() < sequence) {
            if (ended.isDone()) {
                awaitEnd();
                return progress.sequence() >= sequence;
            }
            if (timeout.minusNanos(System.nanoTime() - startNs).isNegative()
                || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(SLEEP_NS);
        }
        return true;
    }

    /**
     * Blocks until the database has first caught up with the journal, or the writer has stopped.
     *
     * @return false if the writer has stopped first.
     * @throws EverbookException if the writer has failed before that.
     */
    public boolean awaitReady() {
        join(CompletableFuture.anyOf(ready, ended));
        return ready.isDone();
    }

    /**
     * Blocks until the writer is closed, or another writer has taken over.
     *
     * @throws EverbookException if the writer has failed, for example because the database is another exchange's.
     */
    public void awaitEnd() {
        join(ended);
    }

    private void join(final CompletableFuture<?> future) {
        try {
            future.join();
        } catch (final CompletionException ex) {
            throw new EverbookException(problem, ex.getCause());
        }
    }

    /** Commits the records that have been read, and stops. It waits up to 10 s for a database that does not respond. */
    @Override
    public void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        while (!ended.handle((done, failure) -> true)
            .completeOnTimeout(false, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).join()) {
            if (connection != null) {
                CloseHelper.quietClose(() -> connection.abort(Runnable::run));
            }
        }
    }
}
