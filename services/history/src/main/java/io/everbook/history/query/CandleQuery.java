package io.everbook.history.query;

import io.everbook.gateway.history.Page;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Symbol;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds one page of candles of any interval from the stored seconds, minutes, hours and days. */
final class CandleQuery {
    private static final long[] LENGTHS = {Candles.DAY, Candles.HOUR, Candles.MINUTE};
    /** An interval of more stored candles than this is read in parts, each from the coarsest series that fits. */
    private static final int PARTS_MAX = 31;
    private static final int BATCH = 1_001;

    private final ReadConnection sql;
    private final Symbol symbol;
    private final Interval interval;
    private final Page page;
    private final NavigableMap<Long, Candles.Candle> found = new TreeMap<>();
    private long fromMs;
    private long untilMs;

    CandleQuery(final ReadConnection sql, final Symbol symbol, final Interval interval, final Page page) {
        this.sql = sql;
        this.symbol = symbol;
        this.interval = interval;
        this.page = page;
        fromMs = interval.next(page.firstMs() - 1);
        untilMs = interval.next(page.lastMs());
    }

    /** Reads into the candle after the page, which proves that the one before it is whole. */
    List<Candles.Candle> read() {
        final long parts = interval.lengthMs() / interval.baseMs();
        while (found.size() <= page.limit()) {
            final List<Candles.Candle> batch = stored(interval.baseMs(), fromMs, untilMs,
                parts > PARTS_MAX ? 1 : (int) Math.min(BATCH, parts * page.limit() + 1));
            if (batch.isEmpty()) {
                break;
            }
            if (parts > PARTS_MAX) {
                final long openMs = interval.open(batch.get(0).openMs());
                cover(openMs, interval.next(openMs), 0);
                pass(openMs, interval.next(openMs));
            } else {
                add(batch);
                pass(batch.get(0).openMs(), batch.get(batch.size() - 1).openMs() + 1);
            }
        }
        return page.cut(List.copyOf(found.values()), Candles.Candle::openMs);
    }

    private void pass(final long beginMs, final long endMs) {
        if (page.isForward()) {
            fromMs = endMs;
        } else {
            untilMs = beginMs;
        }
    }

    private void cover(final long beginMs, final long endMs, final int level) {
        if (beginMs >= endMs) {
            return;
        }
        final long firstMs = beginMs + Math.floorMod(-beginMs, LENGTHS[level]);
        final long lastMs = endMs - Math.floorMod(endMs, LENGTHS[level]);
        if (firstMs >= lastMs) {
            cover(beginMs, endMs, level + 1);
        } else {
            cover(beginMs, firstMs, level + 1);
            add(stored(LENGTHS[level], firstMs, lastMs, BATCH));
            cover(lastMs, endMs, level + 1);
        }
    }

    /** Adds consecutive stored candles, which come directly before or after those that were added so far. */
    private void add(final List<Candles.Candle> batch) {
        batch.stream().map(each -> each.at(interval.open(each.openMs())))
            .collect(Collectors.toMap(Candles.Candle::openMs, each -> each, CandleQuery::join))
            .forEach((openMs, candle) -> found.merge(openMs, candle, CandleQuery::join));
    }

    private static Candles.Candle join(final Candles.Candle one, final Candles.Candle other) {
        return one.firstId() < other.firstId() ? one.and(other, one.openMs()) : other.and(one, one.openMs());
    }

    private List<Candles.Candle> stored(final long lengthMs, final long beginMs, final long endMs, final int limit) {
        return sql.page("SELECT * FROM candles WHERE instrument = ? AND length_ms = ? AND open_ms >= ? AND open_ms < ?",
            "open_ms", page.isForward(), row -> RowMappers.candle(row, symbol),
            symbol.id(), lengthMs, beginMs, endMs, limit);
    }
}
