package io.everbook.gateway.state;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Aggregates trades into candles of a second, a minute, an hour and a day, from which longer intervals are built. An
 * interval without trades has no candle. Times are milliseconds since the Unix epoch. It is used only by the gateway's
 * thread.
 */
public final class Candles {
    public static final long SECOND = 1_000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;
    public static final long DAY = 24 * HOUR;

    /** A midnight after every time that nanoseconds can express. */
    private static final long END_MS = 200_000 * DAY;

    private final CandleSeries minutes;
    private final CandleSeries hours;
    private final CandleSeries days;
    private final List<CandleSeries> series;
    /** The latest trades of one second, which enter the series when these are next used; null if there are none. */
    private Candle pending;

    /**
     * The trades of one interval. Volumes are decimal amounts, and the taker buy volumes are also kept separately. A
     * trade id is 0 if it is unknown, because an older checkpoint did not hold it.
     */
    public record Candle(
        long openMs, long open, long high, long low, long close, BigDecimal volume, BigDecimal notional, long trades,
        BigDecimal boughtVolume, BigDecimal boughtNotional, long firstId, long lastId) {

        /** {@return the candle of one trade, which opens at the trade's time} */
        public static Candle of(final Market.Trade trade, final Symbol symbol) {
            final BigDecimal volume = symbol.quantity().of(trade.quantity());
            final BigDecimal notional = symbol.notional(trade.price(), trade.quantity());
            return new Candle(TimeUnit.NANOSECONDS.toMillis(trade.timeNs()), trade.price(), trade.price(),
                trade.price(), trade.price(), volume, notional, 1, trade.isBuyerMaker() ? BigDecimal.ZERO : volume,
                trade.isBuyerMaker() ? BigDecimal.ZERO : notional, trade.id(), trade.id());
        }

        /** {@return the candle of an interval without trades} */
        public static Candle flat(final long openMs, final long price, final Symbol symbol) {
            final BigDecimal volume = symbol.quantity().of(0);
            final BigDecimal notional = symbol.notional(price, 0);
            return new Candle(openMs, price, price, price, price, volume, notional, 0, volume, notional, -1, -1);
        }

        /** {@return this candle merged with a later one, with the given open time} */
        public Candle and(final Candle later, final long beginMs) {
            return new Candle(beginMs, open, Math.max(high, later.high), Math.min(low, later.low), later.close,
                volume.add(later.volume), notional.add(later.notional), trades + later.trades,
                boughtVolume.add(later.boughtVolume), boughtNotional.add(later.boughtNotional), firstId, later.lastId);
        }

        /** {@return this candle with another open time} */
        public Candle at(final long beginMs) {
            return new Candle(beginMs, open, high, low, close, volume, notional, trades, boughtVolume, boughtNotional,
                firstId, lastId);
        }
    }

    Candles() {
        this(1_000, 15_000, 12_000, 10_000);
    }

    /** Keeps the given number of candles of each length. */
    public Candles(final int secondCount, final int minuteCount, final int hourCount, final int dayCount) {
        minutes = new CandleSeries(MINUTE, minuteCount);
        hours = new CandleSeries(HOUR, hourCount);
        days = new CandleSeries(DAY, dayCount);
        series = List.of(new CandleSeries(SECOND, secondCount), minutes, hours, days);
    }

    /** {@return a copy of the candles of each length} */
    public List<List<Candle>> save() {
        return series.stream().map(each -> List.copyOf(each.candles())).toList();
    }

    /** Adds the result of {@link #save}. */
    public void restore(final List<List<Candle>> saved) {
        for (int i = 0; i < series.size(); i++) {
            series.get(i).candles().addAll(saved.get(i));
        }
    }

    void add(final Market.Trade trade, final Symbol symbol) {
        final Candle one = Candle.of(trade, symbol);
        if (pending != null && pending.openMs() / SECOND == one.openMs() / SECOND) {
            pending = pending.and(one, pending.openMs());
        } else {
            flush();
            pending = one;
        }
    }

    /** Adds a candle of at most a second that is not earlier than any other. */
    public void append(final Candle candle) {
        series.forEach(each -> each.add(candle));
    }

    /** Must precede any other use after {@link #add}. A checkpoint's thread may call it too. */
    synchronized Candles flush() {
        if (pending != null) {
            append(pending);
            pending = null;
        }
        return this;
    }

    /** Adds stored minute candles, oldest first. Of two candles of the same time, the one with more trades stays. */
    void complete(final List<Candle> stored) {
        stored.forEach(minutes::complete);
        rebuild(hours, minutes, stored);
        rebuild(days, hours, stored);
    }

    private static void rebuild(final CandleSeries coarse, final CandleSeries fine, final List<Candle> changed) {
        final long lengthMs = coarse.lengthMs();
        changed.stream().mapToLong(candle -> candle.openMs() / lengthMs * lengthMs).distinct().forEach(openMs -> {
            final Candle sum = fine.sum(null, openMs, openMs + lengthMs);
            if (sum != null) {
                coarse.complete(sum.at(openMs));
            }
        });
    }

    /** {@return the first minute candle that opens at or after a time, or null} */
    public Candle minuteFrom(final long timeMs) {
        return minutes.from(timeMs);
    }

    /** {@return the last minute candle that opens before a time, or null} */
    public Candle minuteBefore(final long timeMs) {
        return minutes.before(timeMs);
    }

    /**
     * Returns all trades from a whole minute within the last ten days on, or null if there are none. It reads at most
     * 59 minute candles, 23 hour candles and one candle for each day.
     */
    public Candle since(final long fromMs) {
        return between(fromMs, END_MS);
    }

    private Candle between(final long fromMs, final long toMs) {
        final Candle sum = sum(null, series.size() - 1, fromMs, toMs);
        return sum == null ? null : sum.at(fromMs);
    }

    /** Covers the middle of a range with the candles of one series, and both ends with shorter ones. */
    private Candle sum(final Candle earlier, final int level, final long fromMs, final long toMs) {
        if (fromMs >= toMs) {
            return earlier;
        }
        final CandleSeries whole = series.get(level);
        final long firstMs = fromMs + Math.floorMod(-fromMs, whole.lengthMs());
        final long endMs = toMs - Math.floorMod(toMs, whole.lengthMs());
        return firstMs >= endMs ? sum(earlier, level - 1, fromMs, toMs)
            : sum(whole.sum(sum(earlier, level - 1, fromMs, firstMs), firstMs, endMs), level - 1, endMs, toMs);
    }

    /** {@return the open time before which an interval's candles may have been evicted, or 0 if none were} */
    public long keptSinceMs(final Interval interval) {
        final long sinceMs = baseOf(interval).keptSinceMs();
        return sinceMs == 0 ? 0 : interval.next(sinceMs - 1);
    }

    /**
     * Returns the first or the last candles that open within an inclusive range, oldest first. The cost depends on the
     * number of candles returned. A partly evicted candle is left out.
     */
    public List<Candle> page(
        final Interval interval, final long firstOpenMs, final long lastOpenMs, final int limit,
        final boolean fromStart) {
        final CandleSeries base = baseOf(interval);
        final long fromMs = interval.next(Math.min(END_MS, Math.max(firstOpenMs, keptSinceMs(interval))) - 1);
        final long toMs = interval.next(Math.min(END_MS, lastOpenMs));
        final List<Candle> page = new ArrayList<>();
        Candle part = fromStart ? base.from(fromMs) : base.before(toMs);
        while (page.size() < limit && part != null && part.openMs() >= fromMs && part.openMs() < toMs) {
            final long openMs = interval.open(part.openMs());
            final long nextMs = interval.next(openMs);
            page.add(between(openMs, nextMs));
            part = fromStart ? base.from(nextMs) : base.before(openMs);
        }
        if (!fromStart) {
            Collections.reverse(page);
        }
        return page;
    }

    private CandleSeries baseOf(final Interval interval) {
        final long baseMs = interval.baseMs();
        return series.stream().filter(each -> each.lengthMs() == baseMs).findFirst().orElseThrow();
    }
}
