package io.everbook.history.write;

import io.everbook.api.EverbookException;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;

/** Moves the rows of lost records to the void tables, and derives orders, trades and candles from what is left. */
record Rollback(Sql sql, Position kept) {
    private static final String LOST_ORDERS = "order_id IN (SELECT order_id FROM void_executions WHERE loss = ?)";

    /** Must be called in a transaction. */
    void run(final Position lost) {
        final int loss = sql.one(row -> row.getInt(1) + 1, "SELECT MAX(loss) FROM losses");
        sql.update("INSERT INTO losses VALUES (?, ?, ?, ?, ?)",
            loss, kept.sequence() + 1, lost.sequence(), lost.generation(), lost.timeNs());
        reopenPartitions();
        OpenOrders.moveToMutable(sql);
        sql.update(Table.ORDERS.copyToMutable("closing_sequence > ?"), kept.sequence());
        for (final Table table : EnumSet.complementOf(EnumSet.of(Table.GAPS, Table.ORDERS, Table.CANDLES))) {
            sql.update("INSERT INTO void_" + table + " SELECT ?, t.* FROM " + table + " t WHERE sequence > ?",
                loss, kept.sequence());
            sql.update("DELETE FROM " + table.mutable() + " WHERE sequence > ?", kept.sequence());
        }
        Partition.TABLES.forEach(table -> sql.update("DELETE FROM " + table + " WHERE sequence > ?", kept.sequence()));
        restoreOrders(loss);
        sql.list(row -> new CorrectedTrade(row.getInt(1), row.getLong(2)),
            "SELECT DISTINCT instrument, trade_id FROM void_trade_corrections WHERE loss = ?", loss)
            .forEach(trade -> trade.update(sql));
        sql.list(row -> Map.entry(row.getInt(1), row.getLong(2)),
            "SELECT instrument, MIN(time_ns) FROM void_trades WHERE loss = ? GROUP BY instrument", loss)
            .forEach(first -> CandleRows.rebuild(sql, first.getKey(), first.getValue()));
        truncateChecksums();
        truncateGaps();
    }

    private void reopenPartitions() {
        sql.update("UPDATE history_partitions SET state = 'OPEN', until_ns = NULL, first_order_id = NULL,"
            + " last_order_id = NULL WHERE last_sequence > ? AND state = 'FULL'", kept.sequence());
        sql.update("DELETE FROM history_first_trades WHERE first_sequence > ?", kept.sequence());
        if (sql.list(Partition::read, Partition.ALL).stream()
            .anyMatch(each -> each.lastSequence() > kept.sequence() && !each.isRetained())) {
            throw new EverbookException("the exchange has lost the records after sequence " + kept.sequence()
                + ", of which retention has dropped some: use an older backup of the database, or an empty one");
        }
    }

    private void restoreOrders(final int loss) {
        sql.update("INSERT INTO void_orders SELECT ?, t.* FROM mutable_orders t WHERE " + LOST_ORDERS, loss, loss);
        sql.update("DELETE FROM mutable_orders WHERE sequence > ? AND " + LOST_ORDERS, kept.sequence(), loss);
        if (sql.call(Schema::omitsOrders)) {
            // These orders have lost the first of their executions that was stored.
            sql.update("DELETE FROM mutable_orders WHERE " + LOST_ORDERS
                + " AND NOT EXISTS (SELECT 1 FROM executions e WHERE e.order_id = mutable_orders.order_id)", loss);
        }
        sql.executeFor("UPDATE mutable_orders SET updated_ns = e.time_ns, "
            + Table.ORDER_STATE.replaceAll("\\w+", "$0 = e.$0") + " FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY"
            + " order_id ORDER BY sequence DESC, ordinal DESC) AS age FROM executions WHERE order_id IN (?)) e"
            + " WHERE e.age = 1 AND e.order_id = mutable_orders.order_id",
            sql.list(row -> row.getLong(1), "SELECT order_id FROM mutable_orders WHERE " + LOST_ORDERS, loss));
    }

    private void truncateChecksums() {
        final byte[] left = sql.one(row -> {
            final byte[] all = row.getBytes(2);
            return Arrays.copyOf(all, (int) Math.max(0, all.length - Long.BYTES * (row.getLong(1) - kept.sequence())));
        }, "SELECT * FROM history_checksums WHERE sequence > ? ORDER BY sequence LIMIT 1", kept.sequence());
        sql.update("DELETE FROM history_checksums WHERE sequence > ?", kept.sequence());
        if (left.length > 0) {
            sql.update("INSERT INTO history_checksums VALUES (?, ?)", kept.sequence(), left);
        }
    }

    /** A gap in the postings is recorded at its start, so it can reach beyond the position. */
    void truncateGaps() {
        sql.update("DELETE FROM gaps WHERE first_sequence > ?", kept.sequence());
        sql.update("UPDATE gaps SET last_sequence = ?, until_ns = ? WHERE last_sequence > ?",
            kept.sequence(), kept.timeNs(), kept.sequence());
    }
}
