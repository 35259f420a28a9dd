package io.everbook.history.sql;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Creates, migrates and checks the tables. The resource {@code schema-N.sql} leads from version N - 1 to N. */
public final class Schema {
    /** The version that this build reads and writes. */
    public static final int VERSION = 3;

    private Schema() {
    }

    /** Throws unless the database has this build's version. */
    public static void require(final Connection connection) throws SQLException {
        final int version = version(connection);
        if (version != VERSION) {
            throw new SQLException(
                version == 0 ? "the database has no history yet: start the history writer" : mismatch(version));
        }
    }

    /**
     * Brings the database to this build's version in one transaction. Close the connection after a failure.
     *
     * @throws EverbookException if the database has a newer version.
     */
    public static void migrate(final Connection connection) throws SQLException {
        final int found = version(connection);
        if (found > VERSION) {
            throw new EverbookException(mismatch(found));
        }
        final Sql sql = new Sql(connection);
        sql.transaction(() -> sql.call(unused -> runScripts(connection, found)));
    }

    private static Void runScripts(final Connection connection, final int found) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (found == 0) {
                statement.execute("CREATE TABLE history_schema (version INTEGER PRIMARY KEY)");
            }
            for (int version = found + 1; version <= VERSION; version++) {
                // The key makes a concurrent migration fail.
                statement.execute("INSERT INTO history_schema VALUES (" + version + ")");
                for (final String step : script(version, isSqlite(connection)).split(";")) {
                    statement.execute(step);
                }
            }
        }
        return null;
    }

    static boolean isSqlite(final Connection connection) throws SQLException {
        return "SQLite".equals(connection.getMetaData().getDatabaseProductName());
    }

    private static String mismatch(final int version) {
        return "the history database has schema version " + version + ", but this build uses version " + VERSION
            + (version > VERSION ? ": upgrade Everbook" : ": upgrade the history writer, which migrates it");
    }

    private static int version(final Connection connection) throws SQLException {
        final String exists = isSqlite(connection) ? "SELECT COUNT(*) FROM sqlite_master WHERE name = 'history_schema'"
            : "SELECT COUNT(to_regclass('history_schema'))";
        return number(connection, exists) == 0 ? 0 : number(connection, "SELECT MAX(version) FROM history_schema");
    }

    private static int number(final Connection connection, final String query) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query);
            ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getInt(1);
        }
    }

    private static String script(final int version, final boolean isSqlite) {
        try (InputStream in = Schema.class.getResourceAsStream("schema-" + version + ".sql")) {
            final String text = new String(in.readAllBytes(), UTF_8).replaceAll("--.*", "").strip();
            return isSqlite ? text.replace("NUMERIC", "TEXT").replace("BYTEA", "BLOB") : text;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
