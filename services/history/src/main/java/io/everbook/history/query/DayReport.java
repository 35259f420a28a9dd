package io.everbook.history.query;

import io.everbook.api.EverbookException;
import io.everbook.history.sql.Balances;
import io.everbook.history.sql.DatabaseException;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Transactions;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Reads the results of a period that has ended. Later corrections and renames do not change them.
 * Each table begins with its column names, and rows are streamed. It is used by one thread.
 */
public final class DayReport {
    private static final int FETCH_SIZE = 1_000;
    private static final String FILL = "f.ordinal, f.instrument, f.trade_id, f.side, f.liquidity, f.participant,"
        + " f.account, f.order_id, f.quantity, f.fee, f.fee_asset";
    private static final String TRADES = "SELECT f.sequence, f.time_ns, 'TRADED' AS event, CASE f.status"
        + " WHEN 'TRADED' THEN f.price ELSE (SELECT original_price FROM mutable_trades t"
        + " WHERE t.instrument = f.instrument AND t.trade_id = f.trade_id) END AS price, " + FILL
        + " FROM fills f WHERE f.sequence >= ? AND f.sequence < ?"
        + " UNION ALL SELECT c.sequence, c.time_ns, c.status, c.price, "
        + FILL.replace("f.instrument, f.trade_id", "c.instrument, c.trade_id") + " FROM trade_corrections c"
        + " LEFT JOIN mutable_trades t ON t.instrument = c.instrument AND t.trade_id = c.trade_id"
        + " LEFT JOIN mutable_fills f ON f.order_id IN (t.buy_order_id, t.sell_order_id) AND f.trade_id = t.trade_id"
        + " WHERE c.time_ns >= ? AND c.time_ns < ? ORDER BY 1, 5";
    private static final String NEXT_POSITION = "SELECT k.*, participant, size, cost, entry_price, margin_mode"
        + " FROM (SELECT account, instrument FROM position_changes WHERE (account, instrument) >= (?, ?)"
        + " ORDER BY account, instrument LIMIT 1) k LEFT JOIN position_changes p ON p.sequence = (SELECT sequence"
        + " FROM position_changes WHERE account = k.account AND instrument = k.instrument AND sequence < ?"
        + " ORDER BY sequence DESC LIMIT 1) AND p.account = k.account AND p.instrument = k.instrument"
        + " ORDER BY p.ordinal DESC LIMIT 1";

    private final Map<String, String> names = new HashMap<>();
    private final Map<Integer, Integer> decimals = new HashMap<>();
    private final Connection connection;
    private final ZoneId zone;
    private final long fromNs;
    private final long untilNs;

    /** Receives rows. A cell is a number, text, an {@link OffsetDateTime} or null. */
    public interface Sink {
        /** Receives one row. */
        void row(Object... cells);
    }

    /** Begins a transaction. Throws an EverbookException unless the database has the whole day. */
    public DayReport(final Connection connection, final LocalDate day, final ZoneId zone) throws SQLException {
        this.connection = connection;
        this.zone = zone;
        fromNs = TimeUnit.SECONDS.toNanos(day.atStartOfDay(zone).toEpochSecond());
        untilNs = TimeUnit.SECONDS.toNanos(day.plusDays(1).atStartOfDay(zone).toEpochSecond());
        Schema.require(connection, Schema.VERSION);
        Transactions.beginSnapshot(connection);
        each(Partition.ALL + " DESC", row -> {
            final Partition partition = Partition.read(row);
            if (!partition.isRetained() && partition.untilNs() >= fromNs) {
                throw new EverbookException("the day " + day + " is incomplete: retention has moved the rows up to "
                    + time(partition.untilNs()) + " to history.archiveDir");
            }
        });
        each("SELECT time_ns FROM history_position WHERE time_ns < ?", row -> {
            throw new EverbookException("the day " + day + " is incomplete: the database's last record is from "
                + time(row.getLong(1)) + "; expected one from " + time(untilNs) + " or later");
        }, untilNs);
        each("SELECT from_ns, until_ns FROM gaps WHERE until_ns >= ? AND from_ns < ?", row -> {
            throw new EverbookException("the day " + day + " is incomplete: the database has a gap from "
                + time(row.getLong(1)) + " to " + time(row.getLong(2)));
        }, fromNs, untilNs);
        each("SELECT kind, id, name, decimals FROM name_changes WHERE time_ns < ? ORDER BY sequence", row -> {
            names.put(row.getString("kind") + row.getInt("id"), row.getString("name"));
            if ("ASSET".equals(row.getString("kind"))) {
                decimals.put(row.getInt("id"), row.getInt("decimals"));
            }
        }, untilNs);
    }

    /** Lists both sides of each trade as it was made, and of each bust or correction on the day of that change. */
    public void trades(final Sink sink) throws SQLException {
        sink.row("sequence", "time", "event", "instrument", "trade_id", "side", "liquidity", "participant", "account",
            "order_id", "price", "quantity", "quote_quantity", "fee", "fee_asset");
        each(TRADES, row -> {
            final boolean isNew = "TRADED".equals(row.getString("event"));
            final BigDecimal price = RowMappers.decimal(row, "price");
            final BigDecimal quantity = RowMappers.decimal(row, "quantity");
            sink.row(row.getLong("sequence"), time(row.getLong("time_ns")), row.getString("event"),
                name("INSTRUMENT", row.getInt("instrument")), row.getLong("trade_id"), row.getString("side"),
                row.getString("liquidity"), row.getObject("participant"), row.getObject("account"),
                row.getObject("order_id"), price, quantity, quantity == null ? null : price.multiply(quantity),
                isNew ? RowMappers.decimal(row, "fee") : null, isNew ? name("ASSET", row.getInt("fee_asset")) : null);
        }, sequenceAt("fills", fromNs), sequenceAt("fills", untilNs), fromNs, untilNs);
    }

    /** Lists each balance that is not zero at the start or at the end of the day. */
    public void balances(final Sink sink) throws SQLException {
        sink.row("account", "asset", "opening", "closing");
        try {
            final Sql sql = new Sql(connection);
            final Map<Balances.Key, Balances.Last> atStart = Balances.before(sql, sequenceAt("postings", fromNs));
            Balances.before(sql, sequenceAt("postings", untilNs)).forEach((key, last) -> {
                final long opening = atStart.containsKey(key) ? atStart.get(key).balanceUnits() : 0;
                if (opening != 0 || last.balanceUnits() != 0) {
                    sink.row(key.account(), name("ASSET", key.asset()), amount(key.asset(), opening),
                        amount(key.asset(), last.balanceUnits()));
                }
            });
        } catch (final DatabaseException ex) {
            throw new SQLException(ex.getMessage(), ex);
        }
    }

    /** Lists the sums of each account's fee postings. A fee that was paid is negative. */
    public void fees(final Sink sink) throws SQLException {
        sink.row("account", "asset", "kind", "instrument", "amount");
        each("SELECT account, asset, kind, instrument, SUM(amount_units) FROM postings WHERE sequence >= ?"
            + " AND sequence < ? AND book NOT IN ('CHANNEL', 'CORRECTIONS') AND kind IN ('FEE', 'WITHDRAWAL_FEE')"
            + " GROUP BY 1, 2, 3, 4 ORDER BY 1, 2, 3, 4",
            row -> sink.row(row.getInt(1), name("ASSET", row.getInt(2)), row.getString(3),
                name("INSTRUMENT", row.getInt(4)), amount(row.getInt(2), row.getLong(5))),
            sequenceAt("postings", fromNs), sequenceAt("postings", untilNs));
    }

    /** Whether any perpetual had a position or a funding rate by the end of the day. */
    public boolean hasPerpetuals() throws SQLException {
        return sequenceAt("position_changes", untilNs) > 0 || sequenceAt("funding_rates", untilNs) > 0;
    }

    /** Lists each position that is open at the end of the day or has traded during it, with that day's profit. */
    public void positions(final Sink sink) throws SQLException {
        sink.row("participant", "account", "instrument", "size", "cost", "entry_price", "margin_mode", "profit");
        final long end = sequenceAt("position_changes", untilNs);
        final Map<List<Integer>, BigDecimal> profits = new HashMap<>();
        each("SELECT account, instrument, profit FROM position_changes WHERE sequence >= ? AND sequence < ?"
            + " AND profit IS NOT NULL", row -> profits.merge(List.of(row.getInt(1), row.getInt(2)),
                RowMappers.decimal(row, "profit"), BigDecimal::add), sequenceAt("position_changes", fromNs), end);
        try (PreparedStatement next = prepare(NEXT_POSITION, 0, 0, end)) {
            while (true) {
                final int account;
                final int instrument;
                try (ResultSet row = next.executeQuery()) {
                    if (!row.next()) {
                        return;
                    }
                    account = row.getInt(1);
                    instrument = row.getInt(2);
                    final BigDecimal size = RowMappers.decimal(row, "size");
                    final BigDecimal profit = profits.get(List.of(account, instrument));
                    if (profit != null || size != null && size.signum() != 0) {
                        sink.row(row.getInt("participant"), account, name("INSTRUMENT", instrument), size,
                            RowMappers.decimal(row, "cost"), RowMappers.decimal(row, "entry_price"),
                            row.getString("margin_mode"), profit);
                    }
                }
                next.setLong(1, account);
                next.setLong(2, instrument + 1L);
            }
        }
    }

    /** Lists the funding payments that were booked on the day. */
    public void fundingPayments(final Sink sink) throws SQLException {
        list(sink, "funding_payments", "sequence", "time", "instrument", "participant", "account", "size", "rate",
            "amount");
    }

    /** Lists the funding rates that were fixed on the day. */
    public void fundingRates(final Sink sink) throws SQLException {
        list(sink, "funding_rates", "sequence", "funding_time", "instrument", "rate", "interval_ms", "rate_period_ms",
            "mark_price", "index_price");
    }

    /** Lists the steps of the day's liquidations. */
    public void liquidations(final Sink sink) throws SQLException {
        list(sink, "liquidations", "sequence", "time", "instrument", "participant", "account", "kind", "trade_id",
            "price", "quantity", "amount", "equity", "maintenance_margin");
    }

    private void list(final Sink sink, final String table, final String... columns) throws SQLException {
        sink.row((Object[]) columns);
        each("SELECT * FROM " + table + " WHERE sequence >= ? AND sequence < ? ORDER BY sequence, ordinal", row -> {
            final Object[] cells = new Object[columns.length];
            for (int i = 0; i < cells.length; i++) {
                cells[i] = switch (columns[i]) {
                    case "time" -> time(row.getLong("time_ns"));
                    case "funding_time" -> time(row.getLong("funding_ns"));
                    case "instrument" -> name("INSTRUMENT", row.getInt("instrument"));
                    case "kind" -> row.getString("kind");
                    default -> RowMappers.decimal(row, columns[i]);
                };
            }
            sink.row(cells);
        }, sequenceAt(table, fromNs), sequenceAt(table, untilNs));
    }

    /** Finds the sequence that divides a table's rows at a time, by binary search: time never decreases. */
    private long sequenceAt(final String table, final long timeNs) throws SQLException {
        long low = 0;
        long high = Long.MAX_VALUE;
        try (PreparedStatement probe =
            prepare("SELECT time_ns, sequence FROM " + table + " WHERE sequence >= ? ORDER BY sequence LIMIT 1")) {
            while (low < high) {
                final long middle = (low + high) >>> 1;
                probe.setLong(1, middle);
                try (ResultSet row = probe.executeQuery()) {
                    if (row.next() && row.getLong(1) < timeNs) {
                        low = middle + 1;
                    } else {
                        high = middle;
                    }
                }
            }
        }
        return low;
    }

    private Object name(final String kind, final int id) {
        return id == 0 ? null : Objects.<Object>requireNonNullElse(names.get(kind + id), id);
    }

    private BigDecimal amount(final int asset, final long units) {
        return BigDecimal.valueOf(units, decimals.getOrDefault(asset, 0));
    }

    private OffsetDateTime time(final long timeNs) {
        return OffsetDateTime.ofInstant(Instant.EPOCH.plusNanos(timeNs), zone);
    }

    private void each(final String sql, final Sql.RowHandler handler, final long... values) throws SQLException {
        try (PreparedStatement statement = prepare(sql, values); ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                handler.accept(rows);
            }
        }
    }

    private PreparedStatement prepare(final String sql, final long... values) throws SQLException {
        final PreparedStatement statement = connection.prepareStatement(sql);
        statement.setFetchSize(FETCH_SIZE);
        for (int i = 0; i < values.length; i++) {
            statement.setLong(i + 1, values[i]);
        }
        return statement;
    }
}
