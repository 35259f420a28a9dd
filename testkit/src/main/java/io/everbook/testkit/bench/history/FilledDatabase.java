package io.everbook.testkit.bench.history;

import io.everbook.history.sql.Schema;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Fills the real schema by SQL. Order number n belongs to customer n modulo {@link #CUSTOMERS} and has one fill, so a
 * customer's rows are scattered over the whole table, and their number grows with it. Two fills make a trade.
 */
final class FilledDatabase {
    static final int CUSTOMERS = 500;
    static final long START_NS = 1_700_000_000_000_000_000L;
    static final long ORDER_INTERVAL_NS = 1_000_000;

    private static final List<String> TABLES = List.of("orders", "fills", "trades");
    private static final String INSERTS = """
        CREATE TEMPORARY VIEW numbers AS SELECT n, %d + n * %d AS t, 1 + n %% %d AS c,
            CASE n %% 2 WHEN 0 THEN 'BUY' ELSE 'SELL' END AS side FROM (SELECT generate_series(1, %d::BIGINT) AS n) s;
        INSERT INTO orders (sequence, ordinal, time_ns, order_id, participant, session, account, instrument, side,
            updated_ns, client_order_id, type, time_in_force, price, quantity, executed_quantity,
            executed_quote_quantity, status, is_working)
        SELECT n, 0, t, n, c, c, c, 1, side, t, 'order-' || n, 'LIMIT', 'GTC', 60000.25, 0.04, 0.04, 2400.01, 'FILLED',
            TRUE FROM numbers;
        INSERT INTO fills (sequence, ordinal, time_ns, instrument, trade_id, price, quantity, quote_quantity, status,
            order_id, participant, session, account, side, liquidity, fee, fee_asset)
        SELECT n + n %% 2, n %% 2, t + n %% 2 * %2$d, 1, (n + 1) / 2, 60000.25, 0.04, 2400.01, 'TRADED', n, c, c, c,
            side, CASE n %% 2 WHEN 0 THEN 'TAKER' ELSE 'MAKER' END, 2.4, 2 FROM numbers;
        INSERT INTO trades (sequence, ordinal, time_ns, instrument, trade_id, price, quantity, quote_quantity, status,
            original_price, is_buyer_maker, buy_order_id, sell_order_id)
        SELECT n, 0, t, 1, n / 2, 60000.25, 0.04, 2400.01, 'TRADED', 60000.25, FALSE, n, n - 1 FROM numbers
            WHERE n %% 2 = 0;
        INSERT INTO history_checksums VALUES (%4$d, int8send(0));
        UPDATE history_position SET sequence = %4$d
        """;
    private static final String INDEXES = """
        SELECT COALESCE('ALTER TABLE %1$s DROP CONSTRAINT ' || conname, 'DROP INDEX ' || indexrelid::regclass),
            pg_get_indexdef(indexrelid)
        FROM pg_index LEFT JOIN pg_constraint ON conindid = indexrelid WHERE indrelid = '%1$s'::regclass
        """;

    private FilledDatabase() {
    }

    /** To save time, the tables bypass the write-ahead log, and their indexes are built last. */
    static void fill(final String url, final int rows) throws SQLException {
        try (Connection database = DriverManager.getConnection(url); Statement sql = database.createStatement()) {
            Schema.migrate(database);
            final List<String> before = new ArrayList<>(List.of("SET maintenance_work_mem = '1GB'"));
            final List<String> after = new ArrayList<>();
            for (final String table : TABLES) {
                before.add("ALTER TABLE " + table + " SET UNLOGGED, SET (autovacuum_enabled = off)");
                try (ResultSet index = sql.executeQuery(INDEXES.formatted(table))) {
                    while (index.next()) {
                        before.add(index.getString(1));
                        after.add(index.getString(2));
                    }
                }
            }
            sql.execute(String.join(";", before));
            sql.execute(String.format(Locale.ROOT, INSERTS, START_NS, ORDER_INTERVAL_NS, CUSTOMERS, rows));
            sql.execute(String.join(";", after));
            sql.execute("ANALYZE");
        }
    }
}
