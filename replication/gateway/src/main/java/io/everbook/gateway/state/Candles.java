package io.everbook.gateway.state;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Aggregates trades into candles of a second, a minute, an hour and a day, from which longer intervals are built. An
 * interval without trades has no candle. Times are milliseconds since the Unix epoch. It is used only by the gateway's
 * thread.
 */
public final class Candles {
    public static final long MINUTE = 60_000;
    public static final long HOUR = 60 * MINUTE;
    public static final long DAY = 24 * HOUR;

    private static final long[] LENGTHS = {1_000, MINUTE, HOUR, DAY};
    private static final int[] KEPT = {1_000, 15_000, 12_000, 10_000};

    private final List<Deque<Candle>> series =
        List.of(new ArrayDeque<>(), new ArrayDeque<>(), new ArrayDeque<>(), new ArrayDeque<>());

    /** The trades of one interval. Volumes are decimal amounts, and the taker buy volumes are also kept separately. */
    public record Candle(
        long openMs, long open, long high, long low, long close, BigDecimal volume, BigDecimal notional, long trades,
        BigDecimal boughtVolume, BigDecimal boughtNotional) {

        /** {@return this candle merged with a later one, with the given open time} */
        public Candle and(final Candle later, final long beginMs) {
            return new Candle(beginMs, open, Math.max(high, later.high), Math.min(low, later.low), later.close,
                volume.add(later.volume), notional.add(later.notional), trades + later.trades,
                boughtVolume.add(later.boughtVolume), boughtNotional.add(later.boughtNotional));
        }

        private Candle at(final long beginMs) {
            return new Candle(beginMs, open, high, low, close, volume, notional, trades, boughtVolume, boughtNotional);
        }
    }

    Candles() {
    }

    List<List<Candle>> save() {
        return series.stream().map(List::copyOf).toList();
    }

    void restore(final List<List<Candle>> saved) {
        for (int i = 0; i < LENGTHS.length; i++) {
            series.get(i).addAll(saved.get(i));
        }
    }

    void add(final Market.Trade trade, final Symbol symbol) {
        final BigDecimal volume = symbol.quantity().of(trade.quantity());
        final BigDecimal notional = symbol.notional(trade.price(), trade.quantity());
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(trade.timeNs());
        final Candle one = new Candle(timeMs, trade.price(), trade.price(), trade.price(), trade.price(), volume,
            notional, 1, trade.isBuyerMaker() ? BigDecimal.ZERO : volume,
            trade.isBuyerMaker() ? BigDecimal.ZERO : notional);
        for (int i = 0; i < LENGTHS.length; i++) {
            add(series.get(i), one, timeMs - timeMs % LENGTHS[i]);
            if (series.get(i).size() > KEPT[i]) {
                series.get(i).removeFirst();
            }
        }
    }

    private static void add(final Deque<Candle> candles, final Candle more, final long beginMs) {
        final boolean goesOn = !candles.isEmpty() && candles.getLast().openMs() == beginMs;
        candles.addLast(goesOn ? candles.removeLast().and(more, beginMs) : more.at(beginMs));
    }

    /**
     * Returns candles, oldest first, for intervals that are multiples of {@code lengthMs}. The function maps a time to
     * the start of its interval.
     */
    public Deque<Candle> of(final long lengthMs, final UnaryOperator<Long> begin) {
        int coarsest = LENGTHS.length - 1;
        while (lengthMs % LENGTHS[coarsest] != 0) {
            coarsest--;
        }
        final Deque<Candle> made = new ArrayDeque<>();
        series.get(coarsest).forEach(candle -> add(made, candle, begin.apply(candle.openMs())));
        return made;
    }
}
