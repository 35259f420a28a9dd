package io.everbook.examples;

import io.everbook.api.FeePolicy;
import io.everbook.api.PolicyProvider;

/** Provides the fee policy MIN5, which charges the account's rate but at least 5 units of the quote asset. */
public final class MinimumFee implements PolicyProvider {
    @Override
    public String name() {
        return "MIN5";
    }

    @Override
    public FeePolicy fees() {
        return (rate, notional) -> notional == 0 ? 0 : Math.max(5, Math.multiplyExact(notional, rate) / 1_000_000);
    }
}
