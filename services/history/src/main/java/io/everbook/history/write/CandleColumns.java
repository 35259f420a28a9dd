package io.everbook.history.write;

import io.everbook.history.sql.Sql;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The totals of consecutive trades. They are added up in Java, because SQLite has no exact decimal arithmetic. */
record CandleColumns(
    BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close, BigDecimal volume, BigDecimal notional,
    BigDecimal boughtVolume, BigDecimal boughtNotional, long trades, long firstId, long lastId) {

    static CandleColumns of(
        final long tradeId, final BigDecimal price, final BigDecimal quantity, final boolean isBuyerMaker) {
        final BigDecimal notional = price.multiply(quantity);
        return new CandleColumns(price, price, price, price, quantity, notional,
            isBuyerMaker ? BigDecimal.ZERO : quantity, isBuyerMaker ? BigDecimal.ZERO : notional, 1, tradeId, tradeId);
    }

    static CandleColumns readTrade(final ResultSet row) throws SQLException {
        return of(row.getLong("trade_id"), Sql.amount(row, "original_price"), Sql.amount(row, "quantity"),
            row.getBoolean("is_buyer_maker"));
    }

    static CandleColumns read(final ResultSet row) throws SQLException {
        return new CandleColumns(Sql.amount(row, "open"), Sql.amount(row, "high"), Sql.amount(row, "low"),
            Sql.amount(row, "close"), Sql.amount(row, "volume"), Sql.amount(row, "quote_volume"),
            Sql.amount(row, "taker_buy_volume"), Sql.amount(row, "taker_buy_quote_volume"), row.getLong("trades"),
            row.getLong("first_trade_id"), row.getLong("last_trade_id"));
    }

    CandleColumns and(final CandleColumns later) {
        return new CandleColumns(open, high.max(later.high), low.min(later.low), later.close, volume.add(later.volume),
            notional.add(later.notional), boughtVolume.add(later.boughtVolume),
            boughtNotional.add(later.boughtNotional), trades + later.trades, firstId, later.lastId);
    }

    Object[] values(final int instrument, final long lengthMs, final long openMs) {
        return new Object[] {instrument, lengthMs, openMs, open, high, low, close, volume, notional, boughtVolume,
            boughtNotional, trades, firstId, lastId};
    }
}
