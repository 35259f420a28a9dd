package io.everbook.engine.custody;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.LongTable;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The limit on each asset's withdrawals, and the amounts committed in each of the last 24 hours (WDR-7). */
public final class DailyLimits {
    /** The limit of an asset that has none. */
    public static final long UNLIMITED = -1;

    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final int HOURS = 24;
    private static final int ASSET = HOURS;
    private static final int LIMIT = HOURS + 1;
    private static final int LAST_HOUR = HOURS + 2;
    private static final int WORDS = HOURS + 3;

    /** Maps an asset to the index of its first word. */
    private final IdIndex index = new IdIndex();
    private final LongTable words = new LongTable();
    private int end;

    DailyLimits() {
    }

    /** {@return an asset's limit, or {@link #UNLIMITED}} */
    public long limit(final int asset) {
        final int row = index.find(asset);
        return row == IdIndex.MISSING ? UNLIMITED : words.get(row + LIMIT);
    }

    public void limit(final int asset, final long limit) {
        words.set(row(asset) + LIMIT, limit);
    }

    /** {@return whether a positive amount fits the limit} */
    public boolean admits(final int asset, final long amount, final long nowNs) {
        long left = limit(asset);
        if (left == UNLIMITED) {
            return true;
        }
        final int row = index.find(asset);
        for (long hour = nowNs / HOUR_NS - HOURS + 1; hour <= words.get(row + LAST_HOUR) && left > 0; hour++) {
            left -= words.get(row + Math.floorMod(hour, HOURS));
        }
        return amount <= left;
    }

    /** Counts an amount, also while there is no limit, so that a new limit covers the past day. */
    public void count(final int asset, final long amount, final long nowNs) {
        final int row = row(asset);
        final long now = nowNs / HOUR_NS;
        for (long hour = Math.max(words.get(row + LAST_HOUR), now - HOURS) + 1; hour <= now; hour++) {
            words.set(row + hour % HOURS, 0);
        }
        words.set(row + LAST_HOUR, now);
        final long before = words.get(row + now % HOURS);
        words.set(row + now % HOURS, before + Math.min(amount, Long.MAX_VALUE - before));
    }

    private int row(final int asset) {
        if (index.find(asset) == IdIndex.MISSING) {
            index.put(asset, end);
            words.set(end + ASSET, asset);
            words.set(end + LIMIT, UNLIMITED);
            end += WORDS;
        }
        return index.find(asset);
    }

    boolean isUsed() {
        return end > 0;
    }

    void write(final LongConsumer out) {
        out.accept(end / WORDS);
        for (int i = 0; i < end; i++) {
            out.accept(words.get(i));
        }
    }

    void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            for (int i = 0; i < WORDS; i++) {
                words.set(end + i, in.getAsLong());
            }
            index.put(words.get(end + ASSET), end);
            end += WORDS;
        }
    }
}
