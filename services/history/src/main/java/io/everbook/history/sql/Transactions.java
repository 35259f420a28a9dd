package io.everbook.history.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Begins transactions. Their settings end with them, so the next client of a connection pool inherits none. */
public final class Transactions {
    /** A writer whose host has failed must not keep its locks. Its tables grow faster than their statistics. */
    private static final String WRITE =
        "SET LOCAL idle_in_transaction_session_timeout = '60s'; SET LOCAL enable_seqscan = off";
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY;"
        // Dropping a partition waits for this lock, because it would also take the rows from older snapshots.
        + " LOCK TABLE history_schema IN ACCESS SHARE MODE";
    /** Statistics underestimate a busy session, and the planner would then sort all its rows for one page. */
    private static final String PAGES = SNAPSHOT
        + "; SET LOCAL enable_sort = off; SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off";

    private Transactions() {
    }

    static void beginWrite(final Connection connection) throws SQLException {
        begin(connection, WRITE);
    }

    /** Begins a transaction that reads one snapshot of the database. */
    public static void beginSnapshot(final Connection connection) throws SQLException {
        begin(connection, SNAPSHOT);
    }

    /** Begins a transaction that reads ranges of indexes in one snapshot of the database. */
    public static void beginPages(final Connection connection) throws SQLException {
        begin(connection, PAGES);
    }

    private static void begin(final Connection connection, final String postgresSettings) throws SQLException {
        connection.setAutoCommit(false);
        if (!Schema.isSqlite(connection)) {
            try (Statement statement = connection.createStatement()) {
                // Compiling the expressions of every partition would take longer than any query.
                statement.execute(postgresSettings + "; SET LOCAL jit = off");
            }
        }
    }
}
