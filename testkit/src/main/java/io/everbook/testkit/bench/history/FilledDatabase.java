package io.everbook.testkit.bench.history;

import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * Fills the real schema by SQL. Order number n belongs to customer n modulo {@link #CUSTOMERS} and has one fill, so a
 * customer's rows are scattered over the whole table, and their number grows with it. Two fills make a trade. The
 * partitions have a fixed size, so their number grows too.
 */
final class FilledDatabase {
    static final int CUSTOMERS = 500;
    static final long START_NS = 1_700_000_000_000_000_000L;
    static final long ORDER_INTERVAL_NS = 1_000_000;

    private static final String INSERT = """
        INSERT INTO order_events (sequence, ordinal, time_ns, order_id, execution_id, kind, trade_id, client_order_id,
            type, time_in_force, price, quantity, executed_quantity, executed_quote_quantity, status, is_working,
            participant, session, account, instrument, side, fill_ordinal, fill_price, fill_quantity,
            fill_quote_quantity, liquidity, fee, fee_asset, trade_ordinal, other_order_id, entry_sequence,
            entry_ordinal, entry_ns)
        SELECT n + maker, maker, t + maker * ?, n, n, 'TRADED', (n + 1) / 2, 'order-' || n, 'LIMIT', 'GTC', 60000.25,
            0.04, 0.04, 2400.01, 'FILLED', TRUE, c, c, c, 1, CASE maker WHEN 0 THEN 'BUY' ELSE 'SELL' END, maker,
            60000.25, 0.04, 2400.01, CASE maker WHEN 0 THEN 'TAKER' ELSE 'MAKER' END, 2.4, 2, NULLIF(maker, 1), n - 1,
            n, 0, t
        FROM (SELECT n, n % 2 AS maker, ? + n * ? AS t, 1 + n % ? AS c FROM generate_series(?, ?) n) s
        """;

    private FilledDatabase() {
    }

    /** To save time, the partitions bypass the write-ahead log. Their size must be even. */
    static void fill(final String url, final long rows, final int partitionRows) throws SQLException {
        try (Connection database = DriverManager.getConnection(url)) {
            Schema.migrate(new Sql(database));
            final Sql sql = new Sql(database);
            for (long first = 1; first <= rows; first += partitionRows) {
                final Partition partition =
                    Partition.open(sql, first, partitionRows, START_NS + (first - 1) * ORDER_INTERVAL_NS);
                final String table = partition.nameIn(Partition.ORDER_EVENTS);
                sql.execute("ALTER TABLE " + table + " SET UNLOGGED, SET (autovacuum_enabled = off)");
                sql.update(INSERT, ORDER_INTERVAL_NS, START_NS, ORDER_INTERVAL_NS, CUSTOMERS, first,
                    Math.min(rows, partition.lastSequence()));
                sql.update("INSERT INTO history_first_trades VALUES (1, ?, ?)", first, (first + 1) / 2);
                sql.execute("ANALYZE " + table);
            }
            sql.update("INSERT INTO history_checksums VALUES (?, int8send(0))", rows);
            sql.update("UPDATE history_position SET sequence = ?", rows);
        }
    }
}
