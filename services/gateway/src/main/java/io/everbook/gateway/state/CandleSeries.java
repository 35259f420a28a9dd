package io.everbook.gateway.state;

import io.everbook.gateway.state.Candles.Candle;

import java.util.ArrayList;
import java.util.List;

/**
 * The most recent candles of one length, oldest first, with look-up by time. It is used only by the gateway's thread.
 */
final class CandleSeries {
    private final List<Candle> candles = new ArrayList<>();
    private final long lengthMs;
    private final int capacity;

    CandleSeries(final long lengthMs, final int capacity) {
        this.lengthMs = lengthMs;
        this.capacity = capacity;
    }

    long lengthMs() {
        return lengthMs;
    }

    List<Candle> candles() {
        return candles;
    }

    /** Returns the time before which candles may have been evicted, or 0. */
    long keptSinceMs() {
        return candles.size() < capacity ? 0 : candles.get(0).openMs();
    }

    /** Adds trades that are later than all others. */
    void add(final Candle more) {
        final long openMs = more.openMs() - more.openMs() % lengthMs;
        final int last = candles.size() - 1;
        if (last >= 0 && candles.get(last).openMs() >= openMs) {
            candles.set(last, candles.get(last).and(more, candles.get(last).openMs()));
        } else {
            candles.add(more.at(openMs));
            evict();
        }
    }

    /** Inserts a candle, unless the series has one of the same time with at least as many trades. */
    void complete(final Candle candle) {
        final int index = indexOf(candle.openMs());
        if (index == candles.size() || candles.get(index).openMs() != candle.openMs()) {
            candles.add(index, candle);
            evict();
        } else if (candles.get(index).trades() < candle.trades()) {
            candles.set(index, candle);
        }
    }

    private void evict() {
        if (candles.size() > capacity) {
            candles.remove(0);
        }
    }

    /** Returns the first candle that opens at or after a time, or null. */
    Candle from(final long timeMs) {
        final int index = indexOf(timeMs);
        return index == candles.size() ? null : candles.get(index);
    }

    /** Returns the last candle that opens before a time, or null. */
    Candle before(final long timeMs) {
        final int index = indexOf(timeMs);
        return index == 0 ? null : candles.get(index - 1);
    }

    /** Appends the candles that open in a half-open range to an earlier one. Null stands for no trades. */
    Candle sum(final Candle earlier, final long fromMs, final long toMs) {
        Candle sum = earlier;
        for (int i = indexOf(fromMs); i < candles.size() && candles.get(i).openMs() < toMs; i++) {
            sum = sum == null ? candles.get(i) : sum.and(candles.get(i), sum.openMs());
        }
        return sum;
    }

    private int indexOf(final long timeMs) {
        int low = 0;
        int high = candles.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (candles.get(middle).openMs() < timeMs) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
