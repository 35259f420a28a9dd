package io.everbook.history.query;

import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.sql.Transactions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** Asks the database how it runs each statement of the reader. */
final class QueryPlans {
    private static final Symbol SYMBOL =
        new Symbol(1, "BTC/USDT", "BTC", "USDT", new Decimals(2), new Decimals(8), new Decimals(8), new Decimals(6));

    private QueryPlans() {
    }

    /** Session 2 must have an order list. */
    static void requireIndexRanges(final HistoryDatabase database) throws SQLException {
        final StringBuilder plans = new StringBuilder();
        try (Connection connection = database.connect(); Statement sql = connection.createStatement()) {
            Transactions.beginPages(connection);
            for (final String statement : statements(database)) {
                final StringBuilder steps = new StringBuilder(statement).append('\n');
                try (ResultSet plan = sql.executeQuery(database.isSqlite() ? "EXPLAIN QUERY PLAN " + statement
                    : "EXPLAIN " + statement.replace("AND ?", "AND '9'").replace("?", "'2'"))) {
                    while (plan.next()) {
                        steps.append("    ").append(plan.getString(database.isSqlite() ? 4 : 1)).append('\n');
                    }
                }
                // Only the rows of one order or name, and the open orders of one session, may be sorted as a whole.
                if (!statement.contains("open_orders") && !statement.contains("order_id = ?")) {
                    assertThat(steps).doesNotContainPattern("TEMP B-TREE FOR ORDER|(?<!Incremental )Sort  ");
                }
                assertThat(steps).doesNotContainPattern("SCAN (?!gaps|history_partitions|a\n|executions|\\()|Seq Scan"
                    + "|events_by_sequence|events_\\d+_sequence_idx");
                plans.append(steps);
            }
        }
        assertThat(plans).contains("orders_by_id", "orders_by_time", "orders_by_name", "lists_by_id", "lists_by_time",
            "lists_by_name", "fills_by_session", "fills_by_order", "trades_by_id", "trades_by_time", "fills_by_account",
            "requested_orders_by_time", "requested_fills",
            database.isSqlite() ? "appended_orders_by_name" : "session_hashtext_idx");
    }

    private static Set<String> statements(final HistoryDatabase database) {
        try (JdbcReader reader = new JdbcReader(database)) {
            reader.begin(1, 0, System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
            for (final Page page : List.of(Page.latest(9), new Page(0, 1, Long.MAX_VALUE, 9, 0),
                new Page(Page.NONE, 1, Long.MAX_VALUE, 9, 0))) {
                final HistoryReader.ListRow list = reader.lists(2, Set.of(11), page).get(0);
                assertThat(reader.lists(2, Set.of(11, list.instrument()), page)).isEmpty();
                assertThat(reader.list(2, list.id(), null)).isEqualTo(reader.list(2, 0, list.name())).isEqualTo(list);
                assertThat(reader.order(2, Map.of(1, SYMBOL), list.id(), null)).isNotNull()
                    .isEqualTo(reader.order(2, Map.of(1, SYMBOL), 0, list.legs().get(0).name()));
                assertThat(reader.order(3, Map.of(1, SYMBOL), list.id(), null)).isNull();
                final PerpetualHistory.Holder holder = new PerpetualHistory.Holder(2, 2);
                for (final OrderFilter filter : OrderFilter.values()) {
                    reader.orders(2, holder, SYMBOL, filter, page);
                }
                assertThat(reader.forcedOrder(holder, Map.of(1, SYMBOL), list.id())).isNull();
                reader.fills(2, holder, SYMBOL, 0, page);
                reader.fills(2, holder, SYMBOL, list.id(), page);
                reader.amendments(2, SYMBOL, list.id(), page);
                reader.preventedMatches(2, SYMBOL, list.id(), page);
                reader.preventedMatches(2, SYMBOL, 0, page);
                reader.trades(SYMBOL, page);
                reader.fills(holder, SYMBOL, 0, page);
                reader.perpetuals().income(holder, 1, null, page);
                reader.perpetuals().fundingRates(0, page);
                reader.perpetuals().fundingRates(1, page);
                reader.perpetuals().forcedOrders(holder, Map.of(1, SYMBOL), null, page);
                reader.candles(SYMBOL, Interval.of("1m", 0), page);
            }
            return new TreeSet<>(reader.statements());
        }
    }
}
