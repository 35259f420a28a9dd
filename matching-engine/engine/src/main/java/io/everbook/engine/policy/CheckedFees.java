package io.everbook.engine.policy;

import io.everbook.api.EverbookException;
import io.everbook.api.FeePolicy;
import io.everbook.protocol.PolicyKind;

/** Enforces the contract of a custom fee policy. An exception or an invalid fee is recorded, and no fee is charged. */
final class CheckedFees implements FeePolicy {
    /** The bound on a fee, chosen so that the difference of two fees cannot overflow. */
    private static final long MAX = Long.MAX_VALUE / 4;

    private FeePolicy policy;
    private final PolicyFaults faults;

    CheckedFees(final FeePolicy policy, final PolicyFaults faults) {
        this.policy = policy;
        this.faults = faults;
    }

    void policy(final FeePolicy next) {
        policy = next;
    }

    @Override
    public long due(final int rate, final long notional) {
        return due(0, 0, rate, notional);
    }

    @Override
    public long due(final int account, final int instrument, final int rate, final long notional) {
        if (!faults.areHandled()) {
            return policy.due(account, instrument, rate, notional);
        }
        try {
            final long fee = policy.due(account, instrument, rate, notional);
            return fee <= MAX && fee >= -MAX ? fee
                : fail(instrument, new EverbookException("the fee policy returned a fee that is out of range: " + fee));
        } catch (final Exception ex) {
            return fail(instrument, ex);
        }
    }

    private long fail(final int instrument, final Exception why) {
        faults.raise(PolicyKind.FEES, instrument, why);
        return 0;
    }
}
