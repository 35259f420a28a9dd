package io.everbook.history.write;

import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;

import java.math.BigDecimal;
import java.util.List;

/** A trade that has gained or lost a bust or a correction. */
record CorrectedTrade(int instrument, long tradeId) {
    private static final String KEY = " WHERE instrument = ? AND trade_id = ?";
    private static final String IN_RECORD = "instrument + 0 = ? AND trade_id = ? AND sequence = ?";
    private static final String SET = " SET status = ?, price = ?, quote_quantity = ?";

    private record Terms(long sequence, String status, BigDecimal price, BigDecimal quantity) {
    }

    /** Makes the trade and its fills mutable, with the terms of its last correction, or else its original ones. */
    void update(final Sql sql) {
        final Terms terms = sql.one(
            row -> new Terms(row.getLong(1), row.getString(2), Sql.amount(row, "price"), Sql.amount(row, "quantity")),
            "SELECT t.sequence, COALESCE(c.status, 'TRADED'), COALESCE(c.price, original_price) AS price, quantity"
                + " FROM trades t LEFT JOIN trade_corrections c USING (instrument, trade_id)" + KEY
                + " ORDER BY c.sequence DESC LIMIT 1", instrument, tradeId);
        if (terms != null) {
            for (final Table table : List.of(Table.TRADES, Table.FILLS)) {
                sql.update(table.copyToMutable(IN_RECORD), instrument, tradeId, terms.sequence());
                sql.update("UPDATE " + table.mutable() + SET + " WHERE " + IN_RECORD, terms.status(), terms.price(),
                    terms.price().multiply(terms.quantity()), instrument, tradeId, terms.sequence());
            }
            sql.update("UPDATE order_events SET fill_ordinal = NULL, trade_ordinal = NULL WHERE " + IN_RECORD,
                instrument, tradeId, terms.sequence());
        }
    }
}
