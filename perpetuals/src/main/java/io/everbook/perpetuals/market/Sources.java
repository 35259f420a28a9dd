package io.everbook.perpetuals.market;

import io.everbook.api.extension.Table;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.wire.CommandType;
import io.everbook.perpetuals.wire.Setting;

import java.util.Arrays;

/** The last observation of each price source, and their medians (PRC-1, PRC-2). */
final class Sources {
    private static final long MAX_AHEAD_MS = 1_000;

    private static final int INDEX = 0;
    private static final int MARK = 1;
    private static final int OBSERVED_MS = 2;
    /** The earlier of the observation and its record. */
    private static final int FRESH_FROM_MS = 3;

    private final long[] sorted = new long[CommandType.SOURCES];
    private final Store store;
    private final Table table;

    Sources(final Store store) {
        this.store = store;
        table = TableId.SOURCES.open(store.host(), FRESH_FROM_MS + 1);
    }

    /** Stores an observation, unless it must be ignored. A mark of 0 is absent. */
    boolean accept(final Market market, final int source, final long index, final long mark, final long observedMs) {
        final long nowMs = store.nowMs();
        final int last = find(market, source);
        if (last != Table.NONE && observedMs <= table.get(last, OBSERVED_MS)
            || observedMs < nowMs - market.get(Setting.MAX_AGE_MS) || observedMs > nowMs + MAX_AHEAD_MS
            || index < 1 || mark < 0 || Math.max(index, mark) > market.listing().maxPrice()) {
            return false;
        }
        final int row = table.findOrAdd(TableId.key(market.id(), source));
        table.set(row, INDEX, index);
        table.set(row, MARK, mark);
        table.set(row, OBSERVED_MS, observedMs);
        table.set(row, FRESH_FROM_MS, Math.min(observedMs, nowMs));
        return true;
    }

    /** Returns the last millisecond in which a quorum is fresh, or the previous one if there is no quorum now. */
    long quorumUntilMs(final Market market) {
        final int spare = sortFresh(market, FRESH_FROM_MS) - (int) market.get(Setting.QUORUM);
        return spare < 0 ? store.nowMs() - 1 : sorted[spare] + market.get(Setting.MAX_AGE_MS);
    }

    long medianIndex(final Market market) {
        return median(sortFresh(market, INDEX));
    }

    long medianMark(final Market market, final long quorum, final long fallback) {
        final int count = sortFresh(market, MARK);
        return count < quorum ? fallback : median(count);
    }

    /** Makes all stored prices stale. */
    void expire(final Market market) {
        for (int source = 0; source < CommandType.SOURCES; source++) {
            final int row = find(market, source);
            if (row != Table.NONE) {
                table.set(row, FRESH_FROM_MS, Long.MIN_VALUE);
            }
        }
    }

    private int sortFresh(final Market market, final int column) {
        final long oldestMs = store.nowMs() - market.get(Setting.MAX_AGE_MS);
        int count = 0;
        for (int source = 0; source < CommandType.SOURCES; source++) {
            final int row = find(market, source);
            final boolean isFresh = row != Table.NONE && table.get(row, FRESH_FROM_MS) >= oldestMs;
            if (isFresh && (column != MARK || table.get(row, MARK) != 0)) {
                sorted[count++] = table.get(row, column);
            }
        }
        Arrays.sort(sorted, 0, count);
        return count;
    }

    private long median(final int count) {
        return (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
    }

    private int find(final Market market, final int source) {
        return table.find(TableId.key(market.id(), source));
    }
}
