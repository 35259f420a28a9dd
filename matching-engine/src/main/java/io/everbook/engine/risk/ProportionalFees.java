package io.everbook.engine.risk;

import io.everbook.api.FeePolicy;

/**
 * The built-in fee policy, which is proportional to the notional. Fees are rounded up and rebates down (FEE-1).
 */
public final class ProportionalFees implements FeePolicy {
    /**
     * Creates it.
     */
    public ProportionalFees() {
    }

    /** Exact: the notional is taken apart, so that no product is larger than it. */
    @Override
    public long due(final int rate, final long notional) {
        final long millions = Math.floorDiv(notional, FeeRates.WHOLE);
        final long rest = Math.floorMod(notional, FeeRates.WHOLE);
        return rate * millions - Math.floorDiv(-rate * rest, FeeRates.WHOLE);
    }
}
