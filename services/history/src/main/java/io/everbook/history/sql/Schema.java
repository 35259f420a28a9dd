package io.everbook.history.sql;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Creates, migrates and checks the tables. The resource {@code schema-N.sql} leads from version N - 1 to N. */
public final class Schema {
    /** The version that this build reads and writes. */
    public static final int VERSION = 3;
    /** Gateways also read this version, so that they can be upgraded before the writer. */
    public static final int OLDEST_READABLE = 2;

    /** The table that a writer creates before it first leaves out orders without a fill. */
    public static final String OMISSIONS = "history_omissions";

    private static final int FIRST_WITH_VIEWS = 3;

    private Schema() {
    }

    /** Returns the database's version, or throws unless it is between the given one and this build's. */
    public static int require(final Connection connection, final int oldest) throws SQLException {
        final int version = version(connection);
        if (version < oldest || version > VERSION) {
            throw new SQLException(
                version == 0 ? "the database has no history yet: start the history writer" : mismatch(version));
        }
        return version;
    }

    /**
     * Brings the database to this build's version in one transaction, whose duration does not depend on the number of
     * rows. Close the connection after a failure.
     *
     * @throws EverbookException if the database has a newer version.
     */
    public static void migrate(final Connection connection) throws SQLException {
        final int found = version(connection);
        if (found > VERSION) {
            throw new EverbookException(mismatch(found));
        }
        final Sql sql = new Sql(connection);
        sql.alter(() -> {
            if (found == 0) {
                sql.execute("CREATE TABLE history_schema (version INTEGER PRIMARY KEY)");
            }
            IntStream.rangeClosed(found + 1, VERSION).forEach(version -> apply(sql, version));
        });
    }

    private static void apply(final Sql sql, final int version) {
        // The key makes a concurrent migration fail.
        sql.execute("INSERT INTO history_schema VALUES (" + version + ")");
        final List<String> following = version == FIRST_WITH_VIEWS ? ReplacedTables.prepare(sql) : List.of();
        Stream.of(Word.expand(script(version, sql.isSqlite())).split(";")).forEach(sql::execute);
        following.forEach(statement -> ReplacedTables.complete(sql, statement));
    }

    static boolean isSqlite(final Connection connection) throws SQLException {
        return "SQLite".equals(connection.getMetaData().getDatabaseProductName());
    }

    private static String mismatch(final int version) {
        return "the history database has schema version " + version + ", but this build uses version " + VERSION
            + (version > VERSION ? ": upgrade Everbook" : ": upgrade the history writer, which migrates it");
    }

    private static int version(final Connection connection) throws SQLException {
        return exists(connection, "history_schema") ? number(connection, "SELECT MAX(version) FROM history_schema") : 0;
    }

    /** Returns whether orders without a fill may be missing. It needs no privilege on any table. */
    public static boolean omitsOrders(final Connection connection) throws SQLException {
        return exists(connection, OMISSIONS);
    }

    private static boolean exists(final Connection connection, final String table) throws SQLException {
        return number(connection, (isSqlite(connection) ? "SELECT COUNT(*) FROM sqlite_master WHERE name = '%s'"
            : "SELECT COUNT(to_regclass('%s'))").formatted(table)) > 0;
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
            final String text = new String(in.readAllBytes(), UTF_8).replaceAll("--.*|\\\\\\R", "").lines()
                .flatMap(line -> line.contains("#") ? Table.perPosting(line).stream() : Stream.of(line))
                .collect(Collectors.joining("\n")).strip();
            return !isSqlite ? text : text.replace("NUMERIC", "TEXT").replace("BYTEA", "BLOB")
                .replaceAll("(PARTITION BY RANGE|WITH) \\(.*?\\)|hashtext", "");
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
