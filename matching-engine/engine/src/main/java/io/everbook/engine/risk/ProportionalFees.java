package io.everbook.engine.risk;

import io.everbook.api.FeePolicy;

/** The built-in fee policy, which is proportional to the notional. Fees are rounded up and rebates down (FEE-1). */
public final class ProportionalFees implements FeePolicy {
    public ProportionalFees() {
    }

    /** The notional is split so that no product exceeds it, which keeps the result exact. */
    @Override
    public long due(final int rate, final long notional) {
        final long millions = Math.floorDiv(notional, FeeRates.WHOLE);
        final long rest = Math.floorMod(notional, FeeRates.WHOLE);
        return rate * millions - Math.floorDiv(-rate * rest, FeeRates.WHOLE);
    }
}
