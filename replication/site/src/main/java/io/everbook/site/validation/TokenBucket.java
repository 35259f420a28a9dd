package io.everbook.site.validation;

import java.util.concurrent.TimeUnit;

/**
 * How much may be taken at once, and how fast what was taken comes back. Used by one thread.
 */
public final class TokenBucket {
    private final long burstNs;
    private final long costNs;
    private long paidUntilNs;
    private boolean used;

    /**
     * Creates a full one.
     *
     * @param burst     that may be taken at once.
     * @param perSecond that come back.
     */
    public TokenBucket(final int burst, final int perSecond) {
        costNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        burstNs = burst * costNs;
    }

    /**
     * Takes one, if one is left.
     *
     * @param nowNs of any monotonic clock, always the same.
     * @return whether one was left.
     */
    public boolean take(final long nowNs) {
        if (!used || paidUntilNs - nowNs < 0) {
            paidUntilNs = nowNs;
            used = true;
        }
        if (!isLeft(nowNs)) {
            return false;
        }
        paidUntilNs += costNs;
        return true;
    }

    /**
     * Whether one is left.
     *
     * @param nowNs of the same clock.
     * @return whether {@link #take} would take it.
     */
    public boolean isLeft(final long nowNs) {
        return !used || paidUntilNs + costNs - nowNs <= burstNs;
    }
}
