package io.everbook.history.retention;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.history.sql.Balances;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * Exports the oldest partition and drops it, together with the mutable rows of its records. Each step is short and can
 * be repeated. Rows that describe the present stay: each balance's last posting, each position's last change, and
 * the orders that are open or have changed since, each with its last execution.
 */
record ExpiredPartition(Sql sql, Partition partition, Runnable checkRunning) {
    /** The approximate number of rows that one statement covers. */
    private static final int STEP = 10_000;
    private static final int KEPT_PER_TRANSACTION = 500;
    /** SQLite does not queue for its lock but tries every 100 ms, so the writer needs a longer pause to get it. */
    private static final long SQLITE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(120);
    private static final Set<Table> TABLES =
        EnumSet.complementOf(EnumSet.of(Table.GAPS, Table.CANDLES, Table.NAME_CHANGES));

    /** Returns the directory of the files. */
    Path export(final Path archive) throws IOException {
        // The time keeps the files of another exchange, or of lost records, from being replaced.
        final Path directory = PrivateDirectories.create(archive.resolve(String.format(Locale.ROOT, "%015d-%015d-%d",
            partition.firstSequence(), partition.lastSequence(), partition.untilNs())));
        for (final Table table : TABLES) {
            try (ArchiveFile file = new ArchiveFile(directory.resolve(table + ".jsonl.gz"), table.columns())) {
                export(table, file);
                file.verify();
                requireUnchanged(sql.list(Partition::read, Partition.ALL).contains(partition));
                file.commit();
            }
        }
        AtomicFiles.force(archive);
        mark(Partition.State.FULL, Partition.State.EXPORTED);
        return directory;
    }

    private void export(final Table table, final ArchiveFile file) {
        final String select = "SELECT " + table.columns();
        if (table == Table.ORDERS) {
            inSteps(table.appended(), table.partitionKey(), partition.firstSequence(), partition.lastSequence(),
                (from, range) -> sql.forEach(file::add, select + from + " AND ordinal IS NOT NULL", range));
            inSteps(table.mutable(), "order_id", 0, Long.MAX_VALUE,
                (from, range) -> sql.forEach(file::add, select + from + isObsolete(table), range));
        } else {
            inSteps(table.toString(), "sequence", partition.firstSequence(), partition.lastSequence(),
                (from, range) -> sql.forEach(file::add, select + from, range));
        }
    }

    void drop() {
        final long last = partition.lastSequence();
        delete(Table.ORDERS.mutable(), "order_id", Long.MAX_VALUE, isObsolete(Table.ORDERS));
        keep(Table.EXECUTIONS, Partition.ORDER_EVENTS, sql.list(row -> row.getLong(1), "SELECT (SELECT"
            + " MAX(sequence + 0) FROM order_events e WHERE e.order_id = o.order_id AND e.sequence <= ?)"
            + " FROM mutable_orders o WHERE o.sequence <= ?", last, last));
        keep(Table.POSTINGS, Partition.BALANCE_EVENTS,
            Balances.before(sql, last + 1).values().stream().map(Balances.Last::sequence).toList());
        if (sql.isSqlite()) {
            Partition.TABLES.forEach(table -> delete(table, "sequence", last, ""));
        } else {
            sql.alter(() -> {
                // Every reader begins with this table, so this waits for those that still count on the partition.
                sql.execute("LOCK TABLE history_schema, history_position");
                Partition.TABLES.forEach(table -> sql.execute("DROP TABLE IF EXISTS " + partition.nameIn(table)));
            });
        }
        TABLES.stream().filter(table -> table != Table.ORDERS)
            .forEach(table -> delete(table.mutable(), "sequence", last, isObsolete(table)));
        delete("history_checksums", "sequence", last, "");
        sql.update("DELETE FROM history_first_trades WHERE first_sequence <= ?", last);
        mark(Partition.State.EXPORTED, Partition.State.DROPPED);
    }

    /** Moves the appended rows of some records to the mutable table. */
    private void keep(final Table table, final String events, final List<Long> sequences) {
        final List<Long> own = sequences.stream().filter(each -> each >= partition.firstSequence()).distinct().toList();
        for (int i = 0; i < own.size(); i += KEPT_PER_TRANSACTION) {
            checkRunning.run();
            final List<Long> part = own.subList(i, Math.min(own.size(), i + KEPT_PER_TRANSACTION));
            sql.transaction(() -> {
                sql.executeFor(table.copyToMutable("sequence IN (?)"), part);
                sql.executeFor("DELETE FROM " + events + " WHERE sequence IN (?)", part);
            });
        }
    }

    /** The further condition under which the mutable row t is dropped. The legs of a list are dropped together. */
    private String isObsolete(final Table table) {
        final String isChanged = "updated_ns >= " + partition.untilNs();
        // A void change counts too, or a loss after the export would let an order be dropped that is in no file.
        final String isCurrent = "(" + Table.IS_OPEN + " OR " + isChanged
            + " OR order_id IN (SELECT order_id FROM void_orders WHERE " + isChanged + "))";
        final String hasLater = "EXISTS (SELECT 1 FROM " + table.mutable() + " WHERE sequence + 0 <= "
            + partition.lastSequence() + " AND sequence >= t.sequence"
            + " AND (sequence + 0, ordinal) > (t.sequence, t.ordinal) AND ";
        return switch (table) {
            case ORDERS -> " AND NOT " + isCurrent
                + " AND NOT EXISTS (SELECT 1 FROM mutable_orders WHERE list_id = t.list_id AND " + isCurrent + ")";
            case EXECUTIONS -> " AND (NOT EXISTS (SELECT 1 FROM mutable_orders WHERE order_id = t.order_id) OR "
                + hasLater + "order_id = t.order_id))";
            case POSTINGS -> " AND (book <> 'ACCOUNT' OR "
                + hasLater + "book = 'ACCOUNT' AND account = t.account AND asset = t.asset))";
            case POSITION_CHANGES -> " AND " + hasLater + "account = t.account AND instrument = t.instrument)";
            default -> "";
        };
    }

    private void delete(final String table, final String key, final long last, final String condition) {
        inSteps(table, key, 0, last, (from, range) -> sql.update("DELETE" + from + condition, range));
    }

    /** Runs an action in one transaction for each step. It gets the clauses and their parameters. */
    private void inSteps(
        final String source, final String key, final long first, final long last,
        final BiConsumer<String, Object[]> action) {
        final String from = " FROM " + source + " AS t WHERE " + key + " BETWEEN ? AND ?";
        final String next = "SELECT " + key + from + " ORDER BY " + key + " LIMIT 1 OFFSET " + STEP;
        for (long end = first - 1; end < last;) {
            checkRunning.run();
            final long start = end + 1;
            end = Objects.requireNonNullElse(sql.one(row -> row.getLong(1), next, start, last), last);
            final Object[] range = {start, end};
            sql.transaction(() -> action.accept(from, range));
            if (sql.isSqlite() && end < last) {
                LockSupport.parkNanos(SQLITE_PAUSE_NS);
            }
        }
    }

    private void mark(final Partition.State from, final Partition.State to) {
        requireUnchanged(sql.update("UPDATE history_partitions SET state = ? WHERE state = ? AND first_sequence = ?"
            + " AND until_ns = ?", to.name(), from.name(), partition.firstSequence(), partition.untilNs()) == 1);
    }

    private static void requireUnchanged(final boolean holds) {
        if (!holds) {
            throw new EverbookException("another writer or a loss of records has changed the partition");
        }
    }
}
