package io.everbook.history.sql;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs prepared statements on one connection, for one thread. A failure is a {@link DatabaseException}, after which the
 * connection must be closed; that rolls an open transaction back.
 */
public final class Sql {
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private final Map<Table, List<String>> columnTypes = new EnumMap<>(Table.class);
    private final Connection connection;
    private final boolean isSqlite;

    /** A function that uses JDBC. */
    @FunctionalInterface
    public interface Call<A, R> {
        /** Applies the function. */
        R apply(A argument) throws SQLException;
    }

    /** Uses a connection that is in auto-commit mode. The caller closes it. */
    public Sql(final Connection connection) {
        this.connection = connection;
        isSqlite = call(Schema::isSqlite);
    }

    /** Reads an amount exactly, or null. */
    public static BigDecimal amount(final ResultSet row, final String column) throws SQLException {
        final String text = row.getString(column);
        return text == null ? null : new BigDecimal(text);
    }

    /** Calls a function with the connection. */
    public <R> R call(final Call<Connection, R> call) {
        try {
            return call.apply(connection);
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Runs statements in one transaction. */
    public void transaction(final Runnable work) {
        try {
            Transactions.beginWrite(connection);
            work.run();
            connection.commit();
            connection.setAutoCommit(true);
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Returns the number of rows changed. */
    public int update(final String text, final Object... values) {
        return call(unused -> bind(prepare(text), values).executeUpdate());
    }

    /** Returns all rows of a query. */
    public <R> List<R> list(final Call<ResultSet, R> mapping, final String text, final Object... values) {
        try (ResultSet row = bind(prepare(text), values).executeQuery()) {
            final List<R> rows = new ArrayList<>();
            while (row.next()) {
                rows.add(mapping.apply(row));
            }
            return rows;
        } catch (final SQLException ex) {
            throw new DatabaseException(ex);
        }
    }

    /** Returns the row of a query that has at most one, or null. */
    public <R> R one(final Call<ResultSet, R> mapping, final String text, final Object... values) {
        final List<R> rows = list(mapping, text, values);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Inserts rows with distinct keys. Orders and candles that exist are updated. */
    public void write(final Table table, final List<Object[]> rows) {
        if (!rows.isEmpty()) {
            call(unused -> isSqlite ? writeRows(table, rows) : writeColumns(table, rows));
        }
    }

    private int writeRows(final Table table, final List<Object[]> rows) throws SQLException {
        final PreparedStatement statement = prepareInsert(table, "VALUES", rows.get(0).length);
        for (final Object[] row : rows) {
            bind(statement, row).addBatch();
        }
        return statement.executeBatch().length;
    }

    /** With one array per column, PostgreSQL executes one statement with one plan for any number of rows. */
    private int writeColumns(final Table table, final List<Object[]> rows) throws SQLException {
        final List<String> types = columnTypes.computeIfAbsent(table, absent -> call(unused -> typesOf(absent)));
        final PreparedStatement statement = prepareInsert(table, "SELECT * FROM unnest", types.size());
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
        try (ResultSet none = prepare("SELECT " + table.columns + " FROM " + table + " LIMIT 0").executeQuery()) {
            final ResultSetMetaData columns = none.getMetaData();
            final List<String> types = new ArrayList<>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                types.add(columns.getColumnTypeName(i));
            }
            return types;
        }
    }

    private PreparedStatement prepareInsert(final Table table, final String source, final int columns)
        throws SQLException {
        return prepare("INSERT INTO " + table + " (" + table.columns + ") " + source + "(?" + ", ?".repeat(columns - 1)
            + ")" + table.onConflict);
    }

    private PreparedStatement prepare(final String text) throws SQLException {
        if (!statements.containsKey(text)) {
            statements.put(text, connection.prepareStatement(text));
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
