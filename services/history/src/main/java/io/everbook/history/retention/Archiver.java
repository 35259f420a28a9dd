package io.everbook.history.retention;

import io.everbook.history.sql.DatabaseException;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Sql;
import io.everbook.logging.Log;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Applies the retention period on a thread and a connection of its own. A failure is a warning, and the step is tried
 * again; nothing is dropped before its files are durable.
 */
public final class Archiver implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(5);

    private final Callable<Connection> connections;
    private final Settings settings;
    private final Consumer<String> warnings;
    private final Thread thread = new Thread(this::run, "history-archiver");
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile Connection connection;
    private volatile boolean isClosing;
    private volatile String failure = "";

    /** How long full partitions stay in the database, and where their files go. */
    public record Settings(Duration period, Path directory) {
    }

    /** Starts the thread. The database must be known to belong to this exchange. */
    public Archiver(final Callable<Connection> connections, final Settings settings, final Consumer<String> warnings) {
        this.connections = connections;
        this.settings = settings;
        this.warnings = warnings;
        thread.start();
    }

    private void run() {
        try {
            long pauseNs = PAUSE_NS;
            while (!isClosing) {
                if (dropNext()) {
                    pauseNs = PAUSE_NS;
                } else if (!isClosing) {
                    LockSupport.parkNanos(pauseNs);
                    pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
                }
            }
        } finally {
            ended.complete(null);
        }
    }

    private boolean dropNext() {
        try (Connection opened = connections.call()) {
            connection = opened;
            final Sql sql = new Sql(opened);
            final Partition partition = awaitExpired(sql);
            final ExpiredPartition expired = new ExpiredPartition(sql, partition, this::checkRunning);
            if (partition.isRetained()) {
                Log.of(Archiver.class).info("exported the history up to sequence " + partition.lastSequence() + " to "
                    + expired.export(settings.directory()));
            }
            expired.drop();
            failure = "";
            return true;
        } catch (final Exception ex) {
            if (!isClosing && !failure.equals(ex.toString())) {
                failure = ex.toString();
                warnings.accept("old history cannot be moved to " + settings.directory() + " yet: " + ex
                    + (ex instanceof SQLException || ex instanceof DatabaseException ? DatabaseException.remedy(ex)
                        : "; check the permissions and the free space of history.archiveDir"));
            }
            return false;
        }
    }

    /** A partition must be old by both clocks, so that one wrong clock drops nothing early. */
    private Partition awaitExpired(final Sql sql) {
        while (true) {
            checkRunning();
            final long periodNs = TimeUnit.NANOSECONDS.convert(settings.period());
            final Partition oldest = sql.one(Partition::read, "SELECT p.* FROM history_partitions p, history_position"
                + " WHERE state = 'EXPORTED' OR state = 'FULL' AND last_sequence < sequence AND until_ns <= time_ns - ?"
                + " AND until_ns <= ? ORDER BY first_sequence LIMIT 1",
                periodNs, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - periodNs);
            if (oldest != null) {
                return oldest;
            }
            failure = "";
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** Whether the last step has failed. Any thread may ask. */
    public boolean isFailing() {
        return !failure.isEmpty();
    }

    private void checkRunning() {
        if (isClosing) {
            throw new CancellationException();
        }
    }

    /** Interrupts the current step, and waits for the thread. */
    @Override
    public void close() {
        isClosing = true;
        LockSupport.unpark(thread);
        if (connection != null) {
            CloseHelper.quietClose(() -> connection.abort(Runnable::run));
        }
        ended.join();
    }
}
