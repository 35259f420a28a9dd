package io.everbook.engine.match;

import io.everbook.api.AllocationPolicy;
import io.everbook.engine.book.WideMath;

import java.util.function.BooleanSupplier;

/**
 * Allocates in proportion to the displayed quantities, rounded down to the lot size (ALC-2). Optionally, the first
 * order's displayed quantity is filled first, as in CME's algorithms A and C.
 */
final class ProRata implements AllocationPolicy {
    /** There are at most 2^24 orders, so the sum of their weights fits. */
    private static final int COARSE_SHIFT = 24;

    private final boolean topFirst;
    private final BooleanSupplier checksSum;

    /** Before logic version 7 the sum of the quantities is not checked, and may wrap. */
    ProRata(final boolean topFirst, final BooleanSupplier checksSum) {
        this.topFirst = topFirst;
        this.checksSum = checksSum;
    }

    @Override
    public void allocate(
        final long quantity,
        final long lotSize,
        final long minAllocation,
        final long[] shown,
        final int count,
        final long[] shares) {
        final int first = topFirst ? 1 : 0;
        shares[0] = topFirst ? Math.min(quantity, shown[0]) : 0;
        final long rest = quantity - shares[0] * first;
        long total = 0;
        long coarseTotal = 0;
        boolean wraps = false;
        for (int i = first; i < count; i++) {
            total += shown[i];
            coarseTotal += shown[i] >> COARSE_SHIFT;
            wraps |= total < 0;
        }
        for (int i = first; i < count; i++) {
            final long share = wraps && checksSum.getAsBoolean()
                ? Math.min(shown[i], WideMath.quotient(rest, shown[i] >> COARSE_SHIFT, coarseTotal))
                : WideMath.quotient(rest, shown[i], total);
            shares[i] = share < minAllocation ? 0 : share - share % lotSize;
        }
    }
}
