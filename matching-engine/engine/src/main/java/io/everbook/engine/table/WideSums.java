package io.everbook.engine.table;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A table of exact 128-bit sums, for totals whose parts each fit 64 bits. Entries start at 0. Not thread-safe. */
public final class WideSums {
    /** A sum is its signed low word plus 2^64 times its carries. The second table stays empty until a sum overflows. */
    private final LongTable low = new LongTable();
    private final LongTable carries = new LongTable();

    /** Creates an empty table. */
    public WideSums() {
    }

    /**
     * {@return whether a + b lies within plus or minus {@code Long.MAX_VALUE}}
     *
     * @param a one term.
     * @param b the other term.
     */
    public static boolean fits(final long a, final long b) {
        return carry(a, b) == 0 && a + b != Long.MIN_VALUE;
    }

    private static int carry(final long a, final long b) {
        return ((a ^ a + b) & (b ^ a + b)) < 0 ? Long.signum(b) : 0;
    }

    /**
     * Adds to a sum.
     *
     * @param index  which sum, from 0.
     * @param change the signed amount.
     */
    public void add(final long index, final long change) {
        final long before = low.get(index);
        low.set(index, before + change);
        if (carry(before, change) != 0) {
            carries.set(index, carries.get(index) + carry(before, change));
        }
    }

    /**
     * Subtracts any value from a sum, even {@code Long.MIN_VALUE}.
     *
     * @param index  which sum, from 0.
     * @param change the signed amount.
     */
    public void subtract(final long index, final long change) {
        add(index, ~change);
        add(index, 1);
    }

    /**
     * {@return a sum plus an amount, limited to plus or minus {@code Long.MAX_VALUE}}
     *
     * @param index which sum, from 0.
     * @param plus  added to the result only.
     */
    public long capped(final long index, final long plus) {
        final long high = carries.get(index) + carry(low.get(index), plus);
        return high == 0 ? Math.max(low.get(index) + plus, -Long.MAX_VALUE) : Long.signum(high) * Long.MAX_VALUE;
    }

    /**
     * {@return the lowest 64 bits of a sum}
     *
     * @param index which sum, from 0.
     */
    public long wrapped(final long index) {
        return low.get(index);
    }

    /**
     * Writes a sum as two words.
     *
     * @param index which sum, from 0.
     */
    public void write(final long index, final LongConsumer out) {
        out.accept(low.get(index));
        out.accept(carries.get(index));
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @param index which sum, from 0.
     */
    public void read(final long index, final LongSupplier in) {
        low.set(index, in.getAsLong());
        carries.set(index, in.getAsLong());
    }
}
