package io.everbook.engine.custody;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.WideSums;
import io.everbook.engine.table.Words;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The net inflow of each asset through one channel, in order of first use. No rule reads it. It is part of the state so
 * that a balance sheet can tell deposits from corrections after retention has deleted their records.
 */
public final class Flows {
    private final IdIndex index = new IdIndex();
    private final IntTable assets = new IntTable();
    private final WideSums sums = new WideSums();
    private int count;

    Flows() {
    }

    /** Counts money that enters the exchange, or leaves it if the amount is negative. */
    public void add(final int asset, final long amount) {
        sums.add(row(asset), amount);
    }

    /** {@return the number of rows} */
    public int count() {
        return count;
    }

    public int asset(final int row) {
        return assets.get(row);
    }

    /** {@return the net inflow of a row, limited to plus or minus {@code Long.MAX_VALUE}} */
    public long net(final int row) {
        return sums.capped(row, 0);
    }

    private int row(final int asset) {
        if (index.find(asset) == IdIndex.MISSING) {
            assets.set(count, asset);
            index.put(asset, count++);
        }
        return index.find(asset);
    }

    void write(final LongConsumer out) {
        out.accept(count);
        for (int row = 0; row < count; row++) {
            out.accept(asset(row));
            sums.write(row, out);
        }
    }

    void read(final LongSupplier in) {
        for (long left = Words.atLeast("the number of a channel's assets", in, 0); left > 0; left--) {
            sums.read(row(Words.within("a channel's asset", in, 1, Integer.MAX_VALUE)), in);
        }
    }
}
