package io.everbook.history.write;

import io.everbook.gateway.state.Candles;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Maintains the candles of a second, a minute, an hour and a day. As in gateways, busts do not change them. */
final class CandleRows {
    private static final long[] LENGTHS_MS = {1_000, Candles.MINUTE, Candles.HOUR, Candles.DAY};
    private static final String SINCE = " FROM candles WHERE instrument = ? AND length_ms = ? AND open_ms >= ?";

    private final Map<Integer, Current[]> latest = new HashMap<>();
    private final Set<Current> changed = new LinkedHashSet<>();
    private final Sql sql;

    private static final class Current {
        private final int instrument;
        private final long lengthMs;
        private final long openMs;
        private CandleColumns totals;

        private Current(final int instrument, final long lengthMs, final long openMs) {
            this.instrument = instrument;
            this.lengthMs = lengthMs;
            this.openMs = openMs;
        }
    }

    CandleRows(final Sql sql) {
        this.sql = sql;
    }

    /** The engine's time never goes back, so only an instrument's first trade can continue a stored candle. */
    void add(final int instrument, final long timeNs, final CandleColumns trade) {
        final Current[] series = latest.computeIfAbsent(instrument, unused -> new Current[LENGTHS_MS.length]);
        for (int i = 0; i < series.length; i++) {
            final long openMs = openMs(timeNs, LENGTHS_MS[i]);
            if (series[i] == null) {
                series[i] = new Current(instrument, LENGTHS_MS[i], openMs);
                series[i].totals = sql.one(CandleColumns::read, "SELECT *" + SINCE, instrument, LENGTHS_MS[i], openMs);
            } else if (series[i].openMs != openMs) {
                series[i] = new Current(instrument, LENGTHS_MS[i], openMs);
            }
            series[i].totals = series[i].totals == null ? trade : series[i].totals.and(trade);
            changed.add(series[i]);
        }
    }

    void flush(final RowBatch batch) {
        for (final Current each : changed) {
            batch.add(Table.CANDLES, each.totals.values(each.instrument, each.lengthMs, each.openMs));
        }
        changed.clear();
    }

    /** Replaces the candles from the time of the first trade that was removed, each from the next shorter ones. */
    static void rebuild(final Sql sql, final int instrument, final long timeNs) {
        for (int i = 0; i < LENGTHS_MS.length; i++) {
            final long lengthMs = LENGTHS_MS[i];
            final long openMs = openMs(timeNs, lengthMs);
            final List<CandleColumns> parts = i == 0
                ? sql.list(CandleColumns::readTrade, "SELECT * FROM trades WHERE instrument = ? AND time_ns >= ?"
                    + " AND NOT is_off_book ORDER BY time_ns, trade_id",
                    instrument, TimeUnit.MILLISECONDS.toNanos(openMs))
                : sql.list(CandleColumns::read, "SELECT *" + SINCE + " ORDER BY open_ms",
                    instrument, LENGTHS_MS[i - 1], openMs);
            sql.update("DELETE" + SINCE, instrument, lengthMs, openMs);
            sql.write(Table.CANDLES, parts.stream().reduce(CandleColumns::and).stream()
                .map(totals -> totals.values(instrument, lengthMs, openMs)).toList());
        }
    }

    private static long openMs(final long timeNs, final long lengthMs) {
        return TimeUnit.NANOSECONDS.toMillis(timeNs) / lengthMs * lengthMs;
    }
}
