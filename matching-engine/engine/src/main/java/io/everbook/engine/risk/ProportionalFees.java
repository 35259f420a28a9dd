package io.everbook.engine.risk;

import io.everbook.api.FeePolicy;

/** The built-in fee policy, which is proportional to the notional. Fees are rounded up and rebates down (FEE-1). */
public final class ProportionalFees implements FeePolicy {
    /** A notional of this many bits can be multiplied by any rate. */
    private static final int SMALL_BITS = 42;
    public ProportionalFees() {
    }

    @Override
    public long due(final int rate, final long notional) {
        return of(rate, notional);
    }

    /** {@return the fee} A large notional is split so that no product exceeds it, which keeps the result exact. */
    public static long of(final int rate, final long notional) {
        if ((notional >>> SMALL_BITS | rate >> Integer.SIZE - 1) == 0 && rate <= FeeRates.WHOLE) {
            return (rate * notional + FeeRates.WHOLE - 1) / FeeRates.WHOLE;
        }
        final long millions = Math.floorDiv(notional, FeeRates.WHOLE);
        final long rest = Math.floorMod(notional, FeeRates.WHOLE);
        return rate * millions - Math.floorDiv(-rate * rest, FeeRates.WHOLE);
    }
}
