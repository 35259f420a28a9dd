package io.everbook.engine.policy;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.FeePolicy;
import io.everbook.api.MissingPolicyException;
import io.everbook.api.RiskPolicy;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;

import java.util.function.Function;

/**
 * Stands for a policy that a configuration names but this process does not have. Commands such as {@code status} and
 * {@code promote} work with that configuration; an engine cannot be created from it. Immutable.
 */
record MissingPolicy(MissingPolicyException reason)
    implements Function<Balances, RiskPolicy>, FeePolicy, AllocationPolicy, ExtensionFactory {
    @Override
    public int id() {
        throw reason;
    }

    @Override
    public Extension create(final ExtensionHost host) {
        throw reason;
    }

    @Override
    public RiskPolicy apply(final Balances balances) {
        throw reason;
    }

    @Override
    public long due(final int rate, final long notional) {
        throw reason;
    }

    @Override
    public void allocate(
        final long quantity, final long lotSize, final long minAllocation, final long[] shown, final int count,
        final long[] shares) {
        throw reason;
    }
}
