package io.everbook.history.sql;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs prepared statements on one connection, for one thread. A failure is a {@link DatabaseException}, after which the
 * connection must be closed; that rolls an open transaction back.
 */
public final class Sql {
    private static final int FETCH_SIZE = 1_000;
    private static final int IDS_PER_STATEMENT = 5_000;

    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private final Map<Table, List<String>> columnTypes = new EnumMap<>(Table.class);
    private final Connection connection;
    private final boolean isSqlite;
    private Background background;

    /** A function that uses JDBC. */
    @FunctionalInterface
    public interface Call<A, R> {
        /** Applies the function. */
        R apply(A argument) throws SQLException;
    }

    /** Receives the rows of a query. */
    @FunctionalInterface
    public interface RowHandler {
        /** Receives the current row. */
        void accept(ResultSet row) throws SQLException;
    }

    /** Uses a connection, which the caller closes. */
    public Sql(final Connection connection) {
        this.connection = connection;
        isSqlite = call(Schema::isSqlite);
    }

    /** Whether the database is SQLite, and not PostgreSQL. */
    public boolean isSqlite() {
        return isSqlite;
    }

    /** Reads an amount exactly, or null. */
    public static BigDecimal amount(final ResultSet row, final String column) throws SQLException {
        final String text = row.getString(column);
        return text == null ? null : new BigDecimal(text);
    }

    /** Calls a function with the connection. */
    public <R> R call(final Call<Connection, R> call) {
        try {
            await();
            return call.apply(connection);
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Runs work on another thread. Every other use of this object waits for it, and throws its failure. */
    public void start(final Runnable work) {
        background = background == null ? new Background() : background;
        background.start(work);
    }

    /** Returns whether such work is running, or throws its failure. */
    public boolean isBusy() {
        return background != null && background.isBusy();
    }

    /** Waits for such work, and throws its failure. */
    public void await() {
        if (background != null) {
            background.await();
        }
    }

    /** Waits for such work whatever its outcome is, and ends its thread. */
    public void stop() {
        if (background != null) {
            background.stop();
        }
    }

    /** Runs statements in one transaction. */
    public void transaction(final Runnable work) {
        await();
        try {
            Transactions.beginWrite(connection);
            work.run();
            connection.commit();
            connection.setAutoCommit(true);
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Runs a transaction that locks tables. It fails rather than make all other queries queue behind a long one. */
    public void alter(final Runnable work) {
        transaction(() -> {
            if (!isSqlite) {
                // This is longer than deadlock_timeout, after which autovacuum gives way.
                execute("SET LOCAL lock_timeout = '1500ms'");
            }
            work.run();
        });
    }

    /** Runs a statement that is used only once. */
    public void execute(final String text) {
        await();
        try (Statement statement = connection.createStatement()) {
            statement.execute(text);
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Runs a statement whose only parameter is a list of any length. */
    public void executeFor(final String text, final List<Long> values) {
        for (int i = 0; i < values.size(); i += IDS_PER_STATEMENT) {
            final List<Long> part = values.subList(i, Math.min(values.size(), i + IDS_PER_STATEMENT));
            execute(text.replace("?", part.stream().map(String::valueOf).collect(Collectors.joining(","))));
        }
    }

    /** Returns the number of rows changed. */
    public int update(final String text, final Object... values) {
        return call(unused -> bind(prepare(text), values).executeUpdate());
    }

    /** Returns all rows of a query. */
    public <R> List<R> list(final Call<ResultSet, R> mapping, final String text, final Object... values) {
        final List<R> rows = new ArrayList<>();
        forEach(row -> rows.add(mapping.apply(row)), text, values);
        return rows;
    }

    /** Visits the rows of a query. In a transaction, they are streamed. */
    public void forEach(final RowHandler handler, final String text, final Object... values) {
        await();
        try (ResultSet row = bind(prepare(text), values).executeQuery()) {
            while (row.next()) {
                handler.accept(row);
            }
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Returns the row of a query that has at most one, or null. */
    public <R> R one(final Call<ResultSet, R> mapping, final String text, final Object... values) {
        final List<R> rows = list(mapping, text, values);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Returns a buffer that appends rows with some columns to a table. */
    public RowBuffer buffer(final String table, final String columns) {
        final String target = table + " (" + columns + ")";
        final int count = columns.split(",").length;
        return isSqlite ? new InsertBuffer(this, target, count) : new CopyBuffer(this, target, count);
    }

    /** Inserts mutable rows with distinct keys. Orders and candles that exist are updated. */
    public void write(final Table table, final List<Object[]> rows) {
        if (!rows.isEmpty()) {
            call(unused -> isSqlite ? writeRows(insert(table, "VALUES", rows.get(0).length), rows)
                : writeColumns(table, rows));
        }
    }

    int writeRows(final String insert, final List<Object[]> rows) throws SQLException {
        final PreparedStatement statement = prepare(insert);
        for (final Object[] row : rows) {
            bind(statement, row).addBatch();
        }
        return statement.executeBatch().length;
    }

    /** With one array per column, PostgreSQL executes one statement with one plan for any number of rows. */
    private int writeColumns(final Table table, final List<Object[]> rows) throws SQLException {
        final List<String> types = columnTypes.computeIfAbsent(table, absent -> call(unused -> typesOf(absent)));
        final PreparedStatement statement = prepare(insert(table, "SELECT * FROM unnest", types.size()));
        for (int column = 0; column < types.size(); column++) {
            final Object[] values = switch (types.get(column)) {
                case "int8" -> new Long[rows.size()];
                case "int4" -> new Integer[rows.size()];
                case "text" -> new String[rows.size()];
                default -> new Object[rows.size()];
            };
            for (int i = 0; i < values.length; i++) {
                values[i] = rows.get(i)[column];
            }
            statement.setArray(column + 1, connection.createArrayOf(types.get(column), values));
        }
        return statement.executeUpdate();
    }

    /** It runs a query, because the driver describes a statement by giving it a name in the session. */
    private List<String> typesOf(final Table table) throws SQLException {
        try (ResultSet none =
            prepare("SELECT " + table.columns + " FROM " + table.mutable() + " LIMIT 0").executeQuery()) {
            final ResultSetMetaData columns = none.getMetaData();
            final List<String> types = new ArrayList<>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                types.add(columns.getColumnTypeName(i));
            }
            return types;
        }
    }

    private static String insert(final Table table, final String source, final int columns) {
        return "INSERT INTO " + table.mutable() + " (" + table.columns + ") " + source + "(?"
            + ", ?".repeat(columns - 1) + ")" + table.onConflict;
    }

    private PreparedStatement prepare(final String text) throws SQLException {
        if (!statements.containsKey(text)) {
            statements.put(text, connection.prepareStatement(text));
            statements.get(text).setFetchSize(FETCH_SIZE);
        }
        return statements.get(text);
    }

    private PreparedStatement bind(final PreparedStatement statement, final Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(
                i + 1, isSqlite && values[i] instanceof BigDecimal amount ? amount.toPlainString() : values[i]);
        }
        return statement;
    }
}
