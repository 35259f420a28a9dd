package io.everbook.examples;

import io.everbook.api.Balances;
import io.everbook.api.PolicyProvider;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;

import java.util.function.Function;

/** Provides the risk policy SPOT_1M: the spot policy, with a limit on the value of one order. */
public final class OrderValueLimit implements PolicyProvider {
    private static final long MAX_VALUE = 1_000_000; // In units of the quote asset.

    @Override
    public String name() {
        return "SPOT_1M";
    }

    @Override
    public Function<Balances, RiskPolicy> risk() {
        return balances -> EngineConfig.spotWith(balances, OrderValueLimit::check);
    }

    private static Reason check(RiskOrder order) {
        // A waiting order without a price is checked again when it becomes active.
        boolean isAllowed = order.isPriced() ? order.notional() <= MAX_VALUE : order.isWaiting();
        return isAllowed ? Reason.NONE : Reason.RISK_REFUSED;
    }
}
