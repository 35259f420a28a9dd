package io.everbook.testkit.verify.money;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** The tables that are compared with the journal. The factors turn decimal amounts back into the engine's units. */
enum HistoryTable {
    ORDERS("executed_quantity", "sequence, time_ns, order_id, session, account, instrument, side, type, time_in_force,"
        + " updated_ns, " + HistoryTable.STATE),
    EXECUTIONS("price", "sequence, time_ns, order_id, execution_id, kind, trade_id, " + HistoryTable.STATE),
    TRADES("quantity", HistoryTable.TRADE + ", is_buyer_maker, buy_order_id, sell_order_id"),
    FILLS("account", HistoryTable.TRADE + ", order_id, session, account, side, liquidity, fee"),
    POSTINGS("amount_units", "sequence, time_ns, book, account, asset, amount_units, kind"),
    CANDLES("volume", "length_ms, open_ms, open * 1e2, high * 1e2, low * 1e2, close * 1e2, volume * 1e3,"
        + " quote_volume * 1e5, taker_buy_volume * 1e3, taker_buy_quote_volume * 1e5, trades, first_trade_id,"
        + " last_trade_id");

    /** The setting that gives prices two decimal places, and quantities three. */
    static final String SYMBOL = "symbol." + MoneyMarket.INSTRUMENT + "=BTC/USDT,2,3";

    private static final String STATE =
        "price * 1e2, quantity * 1e3, executed_quantity * 1e3, executed_quote_quantity * 1e5, status, end_reason";
    private static final String TRADE =
        "sequence, time_ns, instrument, trade_id, price * 1e2, quantity * 1e3, quote_quantity * 1e5, status";

    private final String damagedColumn;
    private final String columns;

    HistoryTable(final String damagedColumn, final String columns) {
        this.damagedColumn = damagedColumn;
        this.columns = columns;
    }

    /** Describes each row that the source, which is this table or its void table, has too often or too seldom. */
    List<String> differences(final Connection database, final String source, final JournalRows journal)
        throws SQLException {
        final Map<String, Integer> surplus = new LinkedHashMap<>();
        journal.of(this).forEach(row -> surplus.merge(row, -1, Integer::sum));
        try (Statement statement = database.createStatement();
            ResultSet result = statement.executeQuery("SELECT " + columns + " FROM " + source)) {
            while (result.next()) {
                final StringJoiner row = new StringJoiner(" ");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    final Object value = result.getObject(i);
                    row.add(value instanceof BigDecimal amount
                        ? amount.stripTrailingZeros().toPlainString() : String.valueOf(value));
                }
                surplus.merge(row.toString(), 1, Integer::sum);
            }
        }
        return surplus.entrySet().stream().filter(row -> row.getValue() != 0)
            .map(row -> source + (row.getValue() < 0 ? " lacks the row " : " has the extra row ") + row.getKey())
            .toList();
    }

    /** Returns statements that delete, change and duplicate one row of a copy of this table. */
    List<String> damages(final String copy) {
        final String one = " WHERE ctid = (SELECT ctid FROM " + copy + " LIMIT 1)";
        return List.of("DELETE FROM " + copy + one,
            "UPDATE " + copy + " SET " + damagedColumn + " = " + damagedColumn + " + 1" + one,
            "INSERT INTO " + copy + " SELECT * FROM " + copy + one);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
