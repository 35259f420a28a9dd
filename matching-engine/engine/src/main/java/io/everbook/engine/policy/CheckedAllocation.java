package io.everbook.engine.policy;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.EverbookException;
import io.everbook.protocol.PolicyKind;

import java.util.Arrays;

/**
 * Enforces the contract of a custom allocation policy. If the policy throws or returns an invalid share, all shares are
 * discarded and the quantity is allocated in time priority.
 */
final class CheckedAllocation implements AllocationPolicy {
    private AllocationPolicy policy;
    private final PolicyFaults faults;
    private long[] peaks = new long[16];

    CheckedAllocation(final AllocationPolicy policy, final PolicyFaults faults) {
        this.policy = policy;
        this.faults = faults;
    }

    void policy(final AllocationPolicy next) {
        policy = next;
    }

    @Override
    public void allocate(
        final long quantity,
        final long lotSize,
        final long minAllocation,
        final long[] shown,
        final int count,
        final long[] shares) {
        if (!faults.areHandled()) {
            policy.allocate(quantity, lotSize, minAllocation, shown, count, shares);
            return;
        }
        remember(shown, count);
        try {
            policy.allocate(quantity, lotSize, minAllocation, shown, count, shares);
            if (!isSound(quantity, lotSize, count, shares)) {
                throw new EverbookException("the allocation policy returned an invalid allocation of " + quantity
                    + " as " + text(shares, count) + " among orders that display " + text(peaks, count)
                    + ", with a lot size of " + lotSize);
            }
        } catch (final Exception ex) {
            Arrays.fill(shares, 0, count, 0);
            faults.raise(PolicyKind.ALLOCATION, faults.matching(), ex);
        }
    }

    /** Keeps a copy, because the policy can modify the array. */
    private void remember(final long[] shown, final int count) {
        if (peaks.length < count) {
            peaks = new long[shown.length];
        }
        System.arraycopy(shown, 0, peaks, 0, count);
    }

    private static String text(final long[] values, final int count) {
        return Arrays.toString(Arrays.copyOf(values, count));
    }

    private boolean isSound(final long quantity, final long lotSize, final int count, final long[] shares) {
        long left = quantity;
        boolean sound = true;
        for (int i = 0; i < count && sound; i++) {
            final long share = shares[i];
            sound = share >= 0 && share <= peaks[i] && share <= left && (share % lotSize == 0 || share == peaks[i]);
            left -= share;
        }
        return sound;
    }
}
