package io.everbook.engine.risk;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.WideSums;
import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The defined decimals and the outstanding amount of every asset (AST-1, AST-2).
 *
 * <p>Before logic version 7 the outstanding amount follows the sum of all balances and is not part of the state. From
 * then on only deposits and withdrawals change it. The upgrade therefore has nothing to add up.
 */
public final class Assets {
    /** The decimals of an asset that is not defined. */
    public static final int UNDEFINED = -1;
    /** The most decimals of an asset. */
    public static final int MAX_DECIMALS = 30;
    private static final long MAX_OUTSTANDING = 1L << 62;
    /** The row that unknown assets read; it is never written. */
    private static final int BLANK = 0;

    private final IdIndex index = new IdIndex();
    private final IntTable ids = new IntTable();
    private final IntTable decimalsPlusOne = new IntTable();
    private final WideSums outstanding = new WideSums();
    private int[] sortedIds = {};
    private int count;

    Assets() {
    }

    /**
     * {@return the decimals that an asset is defined with, or {@link #UNDEFINED}}
     *
     * @param asset the asset's id.
     */
    public int decimals(final int asset) {
        return decimalsPlusOne.get(find(asset)) - 1;
    }

    /**
     * Fixes the decimals of an asset.
     *
     * @param asset    the asset's id.
     * @param decimals 0 to 30.
     */
    public void define(final int asset, final int decimals) {
        decimalsPlusOne.set(row(asset), decimals + 1);
    }

    /**
     * {@return deposits less withdrawals, limited to plus or minus {@code Long.MAX_VALUE}}
     *
     * @param asset the asset's id.
     */
    public long outstanding(final int asset) {
        return outstanding.capped(find(asset), 0);
    }

    /**
     * {@return whether a deposit keeps the outstanding amount within 2^62}
     *
     * @param asset   the asset's id.
     * @param deposit above 0.
     */
    public boolean admits(final int asset, final long deposit) {
        return outstanding.capped(find(asset), deposit) <= MAX_OUTSTANDING;
    }

    /**
     * Counts money that enters the exchange, or leaves it if the amount is negative.
     *
     * @param asset  the asset's id.
     * @param amount signed, in units of the asset.
     */
    public void add(final int asset, final long amount) {
        outstanding.add(row(asset), amount);
    }

    /** {@return the assets that are defined or have an outstanding amount, in ascending order} */
    public int[] list() {
        final int[] found = new int[count];
        int size = 0;
        for (int i = 0; i < count; i++) {
            if (hasState(ids.get(i))) {
                found[size++] = ids.get(i);
            }
        }
        Arrays.sort(found, 0, size);
        return Arrays.copyOf(found, size);
    }

    private boolean hasState(final int asset) {
        return decimals(asset) != UNDEFINED || outstanding(asset) != 0;
    }

    /** Follows the change of one balance, before logic version 7. */
    void follow(final int asset, final long before, final long after) {
        final int row = row(asset);
        outstanding.subtract(row, before);
        outstanding.add(row, after);
    }

    private int find(final int asset) {
        return Math.max(BLANK, index.find(asset));
    }

    private int row(final int asset) {
        final int row = find(asset);
        if (row != BLANK) {
            return row;
        }
        ids.set(count++, asset);
        index.put(asset, count);
        return count;
    }

    /**
     * Writes each asset that has any state, after a tag. The order is by id, because rows depend on restarts.
     *
     * @param tag the word that precedes each asset.
     */
    public void write(final int tag, final LongConsumer out) {
        if (sortedIds.length != count) {
            sortedIds = new int[count];
            Arrays.setAll(sortedIds, ids::get);
            Arrays.sort(sortedIds);
        }
        for (final int asset : sortedIds) {
            if (hasState(asset)) {
                out.accept(tag);
                out.accept(asset);
                out.accept(decimals(asset));
                outstanding.write(find(asset), out);
            }
        }
    }

    /** Reads one asset, after its tag. */
    public void read(final LongSupplier in) {
        final int asset = Words.within("an asset's id", in, Integer.MIN_VALUE, Integer.MAX_VALUE);
        define(asset, Words.within("an asset's decimals", in, UNDEFINED, MAX_DECIMALS));
        outstanding.read(row(asset), in);
    }
}
