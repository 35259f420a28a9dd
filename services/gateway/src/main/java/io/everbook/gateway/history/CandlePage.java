package io.everbook.gateway.history;

import io.everbook.gateway.state.Candles.Candle;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Symbol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A page of consecutive candles between the first trade and now. Only intervals with trades are stored; the others get
 * a flat candle at the previous close.
 */
public record CandlePage(Symbol symbol, Interval interval, Page page, long nowMs) {
    /**
     * Reads the page from a source of stored candles.
     *
     * @param isLastSource whether the page begins with its first trade, instead of failing, if the source lacks the
     *     previous close.
     */
    public List<Candle> read(final Function<Page, List<Candle>> source, final boolean isLastSource) {
        final long lastMs = Math.min(page.lastMs(), nowMs);
        final long firstMs = page.isForward() ? interval.next(page.firstMs() - 1) : firstOfLatest(lastMs);
        final long firstNs = TimeUnit.MILLISECONDS.toNanos(firstMs);
        final Deque<Candle> stored =
            new ArrayDeque<>(source.apply(new Page(Page.NONE, firstNs, page.endNs(), page.limit(), page.sinceNs())));
        Candle last = opensAt(stored, firstMs) ? null : before(firstNs, source, isLastSource);
        if (last == null && stored.isEmpty()) {
            return List.of();
        }
        final List<Candle> rows = new ArrayList<>();
        long openMs = last == null ? stored.getFirst().openMs() : firstMs;
        while (openMs <= lastMs && rows.size() < page.limit()) {
            last = opensAt(stored, openMs) ? stored.removeFirst() : Candle.flat(openMs, last.close(), symbol);
            rows.add(last);
            openMs = interval.next(openMs);
        }
        return rows;
    }

    private long firstOfLatest(final long lastMs) {
        long openMs = interval.open(lastMs);
        for (int i = 1; i < page.limit(); i++) {
            openMs = interval.open(openMs - 1);
        }
        return Math.max(0, openMs);
    }

    private static boolean opensAt(final Deque<Candle> candles, final long openMs) {
        return !candles.isEmpty() && candles.getFirst().openMs() == openMs;
    }

    private static Candle before(
        final long timeNs, final Function<Page, List<Candle>> source, final boolean isLastSource) {
        try {
            return source.apply(new Page(Page.NONE, Page.NONE, timeNs - 1, 1, 0)).stream().findAny().orElse(null);
        } catch (final HistoryException ex) {
            if (isLastSource && ex.kind() == HistoryException.Kind.INCOMPLETE) {
                return null;
            }
            throw ex;
        }
    }
}
