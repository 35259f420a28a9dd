package io.everbook.history.query;

import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.history.PerpetualHistory.IncomeKind;
import io.everbook.gateway.state.Origin;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Table;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Answers a gateway's queries about perpetuals. Each reads a range of one index. It is used by one thread. */
final class PerpetualQueries implements PerpetualHistory {
    private static final String OF_HOLDER = " WHERE account = ? AND participant = ?";

    private final ReadConnection sql;
    private final JdbcReader reader;

    PerpetualQueries(final ReadConnection sql, final JdbcReader reader) {
        this.sql = sql;
        this.reader = reader;
    }

    @Override
    public List<Income> income(final Holder holder, final int instrument, final IncomeKind kind, final Page page) {
        final PageScan<Income> scan = new PageScan<>(sql, page, "time_ns");
        for (final IncomeKind each : kind == null ? List.of(IncomeKind.values()) : List.of(kind)) {
            final String source = switch (each) {
                case PROFIT -> nonZero("profit", "trade_id", Table.POSITION_CHANGES);
                case FEE -> nonZero("fee", "trade_id", Table.POSITION_CHANGES);
                case FUNDING -> nonZero("amount", "0", Table.FUNDING_PAYMENTS);
                case INSURANCE -> nonZero("amount", "trade_id", Table.LIQUIDATIONS);
            };
            scan.add(source, row -> income(row, each), holder.account(), holder.participant(), instrument);
        }
        return reader.complete(page, scan.read(Comparator.comparingLong(Income::id).thenComparing(Income::kind)),
            Income::timeNs);
    }

    private static String nonZero(final String amount, final String tradeId, final Table table) {
        return "SELECT execution_id, time_ns, sequence, ordinal, instrument, " + amount + " AS amount, " + tradeId
            + " AS trade_id FROM " + table + OF_HOLDER + " AND ? IN (0, instrument + 0) AND CAST(" + amount
            + " AS REAL) <> 0";
    }

    private static Income income(final ResultSet row, final IncomeKind kind) throws SQLException {
        final BigDecimal amount = RowMappers.decimal(row, "amount");
        return new Income(row.getLong("execution_id"), row.getLong("time_ns"), row.getInt("instrument"), kind,
            kind == IncomeKind.FEE ? amount.negate() : amount, row.getLong("trade_id"));
    }

    @Override
    public List<FundingRate> fundingRates(final int instrument, final Page page) {
        final List<FundingRate> rows = new PageScan<FundingRate>(sql, page, "funding_ns")
            .add("SELECT * FROM funding_rates WHERE " + (instrument == 0 ? "instrument + 0 > ?" : "instrument = ?"),
                PerpetualQueries::fundingRate, instrument)
            .read(Comparator.comparingLong(FundingRate::timeNs));
        return reader.complete(page, rows, FundingRate::timeNs);
    }

    private static FundingRate fundingRate(final ResultSet row) throws SQLException {
        return new FundingRate(row.getInt("instrument"), row.getLong("funding_ns"), RowMappers.decimal(row, "rate"),
            RowMappers.decimal(row, "mark_price"), row.getLong("interval_ms"), row.getLong("rate_period_ms"));
    }

    @Override
    public List<HistoryReader.OrderRow> forcedOrders(
        final Holder holder, final Map<Integer, Symbol> symbols, final Origin origin, final Page page) {
        final String ids = JdbcReader.instruments(symbols.keySet());
        final String source = reader.mutableOrders() + OF_HOLDER
            + " AND origin IS NOT NULL AND ? IN ('', origin) AND " + JdbcReader.IN_INSTRUMENTS;
        final List<HistoryReader.OrderRow> rows = new PageScan<HistoryReader.OrderRow>(sql, page, "time_ns")
            .add(source, row -> RowMappers.order(row, symbols.get(row.getInt("instrument"))),
                holder.account(), holder.participant(), Objects.toString(origin, ""), ids)
            .read(Comparator.comparingLong(row -> row.order().enteredNs()));
        return reader.complete(page, rows, row -> row.order().enteredNs());
    }
}
