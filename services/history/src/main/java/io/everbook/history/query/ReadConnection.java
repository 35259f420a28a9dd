package io.everbook.history.query;

import io.everbook.gateway.history.HistoryException;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.sql.Checksums;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Transactions;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A connection that runs prepared queries in one snapshot of the database, up to a deadline. It is used by one thread.
 */
final class ReadConnection implements AutoCloseable {
    private static final int GRACE_MS = 2_000;
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(5);

    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private final HistoryDatabase database;
    private Connection connection;
    private int schemaVersion;
    private long deadlineNs;
    private boolean isBehind;
    private long behindSinceNs;

    /** Converts the current row. */
    interface Mapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    ReadConnection(final HistoryDatabase database) {
        this.database = database;
    }

    /** An idle connection may have been closed by the server, so its failure is followed by one new attempt. */
    boolean begin(final long sequence, final long checksum, final long untilNs) {
        deadlineNs = untilNs;
        final boolean wasOpen = connection != null;
        try {
            if (!wasOpen) {
                connection = database.connect();
            }
            connection.setNetworkTimeout(Runnable::run, remainingMs() + GRACE_MS);
            if (!wasOpen) {
                Schema.require(connection, Schema.OLDEST_READABLE);
            }
            Transactions.beginPages(connection);
            schemaVersion = Schema.require(connection, Schema.OLDEST_READABLE);
            final boolean isCurrent = new Checksums(connection).at(sequence).equals(OptionalLong.of(checksum));
            if (hasStalled(isCurrent)) {
                end();
                close();
            }
            return isCurrent;
        } catch (final SQLException ex) {
            close();
            if (wasOpen) {
                return begin(sequence, checksum, untilNs);
            }
            throw HistoryException.failed(ex);
        }
    }

    /** A replica or a former primary may never catch up, and a new connection looks for the primary again. */
    private boolean hasStalled(final boolean isCurrent) {
        final long nowNs = System.nanoTime();
        if (isCurrent || !isBehind) {
            behindSinceNs = nowNs;
        }
        isBehind = !isCurrent;
        return nowNs - behindSinceNs > STALLED_NS;
    }

    int schemaVersion() {
        return schemaVersion;
    }

    boolean omitsOrders() {
        try {
            return Schema.omitsOrders(connection);
        } catch (final SQLException ex) {
            close();
            throw HistoryException.failed(ex);
        }
    }

    boolean isSqlite() {
        return database.isSqlite();
    }

    <T> List<T> rows(final String sql, final Mapper<T> mapper, final Object... values) {
        final int remainingMs = remainingMs();
        if (remainingMs == 0) {
            throw HistoryException.late();
        }
        try {
            if (!statements.containsKey(sql)) {
                statements.put(sql, connection.prepareStatement(sql));
            }
            final PreparedStatement statement = statements.get(sql);
            statement.setQueryTimeout((int) TimeUnit.MILLISECONDS.toSeconds(remainingMs) + 1);
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            final List<T> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    rows.add(mapper.map(result));
                }
            }
            return rows;
        } catch (final SQLException ex) {
            close();
            throw HistoryException.failed(ex);
        }
    }

    /** Returns the first row, or null. */
    <T> T first(final String sql, final Mapper<T> mapper, final Object... values) {
        final List<T> rows = rows(sql + " LIMIT 1", mapper, values);
        return rows.isEmpty() ? null : rows.get(0);
    }

    long number(final long otherwise, final String sql, final Object... values) {
        return Objects.requireNonNullElse(first(sql, row -> row.getLong(1), values), otherwise);
    }

    /** Returns the first or last rows by some columns, in ascending order. The last value is their number. */
    <T> List<T> page(
        final String sql, final String columns, final boolean isForward, final Mapper<T> mapper,
        final Object... values) {
        final List<T> rows = rows(sql + " ORDER BY "
            + (isForward ? columns : columns.replace(",", " DESC,") + " DESC") + " LIMIT ?", mapper, values);
        if (!isForward) {
            Collections.reverse(rows);
        }
        return rows;
    }

    /** The statements that have run on this connection. */
    Set<String> statements() {
        return statements.keySet();
    }

    private int remainingMs() {
        return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
    }

    void end() {
        try {
            if (connection != null) {
                connection.rollback();
            }
        } catch (final SQLException ex) {
            close();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(connection);
        connection = null;
        isBehind = false;
        statements.clear();
    }
}
