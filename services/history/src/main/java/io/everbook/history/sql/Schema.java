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
import java.util.function.Consumer;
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
    /** PostgreSQL refuses to change the rows of a published table that has neither a key nor a replica identity. */
    private static final String UNIDENTIFIED = "SELECT oid::regclass::text FROM pg_class WHERE relkind = 'r'"
        + " AND relreplident = 'd' AND EXISTS (SELECT FROM pg_publication) AND COALESCE(pg_partition_root(oid), oid)"
        + " IN ('history_position'::regclass, 'open_orders'::regclass, 'order_events'::regclass,"
        + " 'balance_events'::regclass)";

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
     * Checks that a writer can use the database, and creates the tables in an empty one. Any other database stays as it
     * is, because it may belong to another exchange.
     *
     * @throws EverbookException if the database has a newer version, or is empty and cannot store all text.
     */
    public static void open(final Sql sql, final Consumer<String> warnings) {
        final int found = knownVersion(sql);
        final String encoding = sql.isSqlite() ? "UTF8" : sql.one(row -> row.getString(1), "SHOW server_encoding");
        // SQL_ASCII stores any bytes unchanged.
        if (!List.of("UTF8", "SQL_ASCII").contains(encoding)) {
            final String problem = "the history database has the encoding " + encoding + ", which cannot store every"
                + " name: use one from 'createdb --encoding UTF8 --template template0'";
            if (found == 0) {
                throw new EverbookException(problem);
            }
            warnings.accept(problem + ", and move the rows there with pg_dump");
        }
        if (found == 0) {
            migrate(sql);
        }
    }

    /**
     * Brings the database to this build's version in one transaction, whose duration does not depend on the number of
     * rows. Close the connection after a failure.
     *
     * @throws EverbookException if the database has a newer version, or an object is in the way.
     */
    public static void migrate(final Sql sql) {
        final int found = knownVersion(sql);
        sql.alter(() -> {
            if (found == 0) {
                sql.execute("CREATE TABLE history_schema (version INTEGER PRIMARY KEY)");
            }
            IntStream.rangeClosed(found + 1, VERSION).forEach(version -> apply(sql, version, found == 0));
            if (!sql.isSqlite()) {
                sql.list(row -> row.getString(1), UNIDENTIFIED)
                    .forEach(table -> change(sql, "ALTER TABLE " + table + " REPLICA IDENTITY FULL"));
            }
        });
    }

    private static int knownVersion(final Sql sql) {
        final int found = sql.call(Schema::version);
        if (found > VERSION) {
            throw new EverbookException(mismatch(found));
        }
        return found;
    }

    private static void apply(final Sql sql, final int version, final boolean isNew) {
        // The key makes a concurrent migration fail.
        sql.execute("INSERT INTO history_schema VALUES (" + version + ")");
        final List<String> following = version == FIRST_WITH_VIEWS ? ReplacedTables.prepare(sql, isNew) : List.of();
        Stream.concat(Stream.of(Word.expand(script(version, sql.isSqlite())).split(";")), following.stream())
            .forEach(statement -> change(sql, statement));
    }

    /** Trying again cannot help if a name is taken, or the statement is invalid or not permitted. */
    private static void change(final Sql sql, final String statement) {
        try {
            sql.execute(statement);
        } catch (final DatabaseException ex) {
            final String state = String.valueOf(((SQLException) ex.getCause()).getSQLState());
            if (state.startsWith("42") || ex.getMessage().contains("already")) {
                throw new EverbookException("the history database is unchanged, because the writer cannot "
                    + statement.strip().split(" AS | \\(")[0] + " (" + ex.getMessage() + "): rename or drop the object"
                    + " that is in the way, or make the writer's user its owner, and start the writer again", ex);
            }
            throw ex;
        }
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
