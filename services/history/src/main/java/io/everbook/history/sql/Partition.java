package io.everbook.history.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * A range of sequences, as a row of {@code history_partitions} describes it. In PostgreSQL it has a partition of each
 * of the {@link #TABLES}. Its time and the ids of its appended orders are unbounded while it is open.
 */
public record Partition(
    long firstSequence, long lastSequence, State state, long untilNs, long firstOrderId, long lastOrderId) {
    public static final String ORDER_EVENTS = "order_events";
    public static final String BALANCE_EVENTS = "balance_events";
    public static final List<String> TABLES = List.of(ORDER_EVENTS, BALANCE_EVENTS);
    /** Selects all partitions, oldest first. */
    public static final String ALL = "SELECT * FROM history_partitions ORDER BY first_sequence";

    /** Readers treat a partition as dropped once it is exported. */
    public enum State { OPEN, FULL, EXPORTED, DROPPED }

    public static Partition read(final ResultSet row) throws SQLException {
        final State state = State.valueOf(row.getString("state"));
        final boolean isOpen = state == State.OPEN;
        return new Partition(row.getLong("first_sequence"), row.getLong("last_sequence"), state,
            isOpen ? Long.MAX_VALUE : row.getLong("until_ns"), row.getLong("first_order_id"),
            isOpen ? Long.MAX_VALUE : row.getLong("last_order_id"));
    }

    /**
     * Returns the partition of the next record, and marks all earlier ones as full. Must be called in a transaction.
     *
     * @param records the size of the partition, if it is new.
     * @param lastNs the time of the previous record.
     */
    public static Partition open(final Sql sql, final long sequence, final long records, final long lastNs) {
        sql.update("INSERT INTO history_partitions (first_sequence, last_sequence, state) SELECT used + 1, ?, 'OPEN'"
            + " FROM (SELECT COALESCE(MAX(last_sequence), 0) AS used FROM history_partitions) t WHERE used < ?",
            sequence + records - 1, sequence);
        for (final Partition each : sql.list(Partition::read, ALL)) {
            if (each.lastSequence >= sequence) {
                TABLES.forEach(table -> each.create(sql, table));
                return each;
            }
            if (each.state == State.OPEN) {
                sql.update("UPDATE history_partitions SET state = 'FULL', until_ns = ?, first_order_id = "
                    + each.orderId(sql, "MIN") + ", last_order_id = " + each.orderId(sql, "MAX")
                    + " WHERE first_sequence = ?", lastNs, each.firstSequence);
            }
        }
        throw new IllegalStateException("no partition has sequence " + sequence);
    }

    private String orderId(final Sql sql, final String aggregate) {
        return !exists(sql, ORDER_EVENTS) ? "NULL"
            : "(SELECT " + aggregate + "(order_id) FROM " + nameIn(ORDER_EVENTS) + " WHERE entry_ordinal IS NOT NULL)";
    }

    /** Attaching a table does not wait for readers, as creating it as a partition would. */
    private void create(final Sql sql, final String table) {
        if (!sql.isSqlite() && !exists(sql, table)) {
            sql.execute("CREATE TABLE " + nameIn(table) + " (LIKE " + table + ")");
            sql.execute("ALTER TABLE " + table + " ATTACH PARTITION " + nameIn(table) + " FOR VALUES FROM ("
                + firstSequence + ") TO (" + (lastSequence + 1) + ")");
        }
    }

    private boolean exists(final Sql sql, final String table) {
        return !sql.isSqlite() && sql.one(row -> row.getString(1), "SELECT to_regclass(?)", nameIn(table)) != null;
    }

    /** Returns the name of its part of a table. */
    public String nameIn(final String table) {
        return table + '_' + firstSequence;
    }

    /** Whether the database has all its rows. */
    public boolean isRetained() {
        return state == State.OPEN || state == State.FULL;
    }
}
