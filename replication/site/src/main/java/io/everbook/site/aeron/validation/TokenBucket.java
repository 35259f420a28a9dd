package io.everbook.site.aeron.validation;

import java.util.concurrent.TimeUnit;

/** A token bucket rate limiter with a burst size and a refill rate. Not thread safe. */
public final class TokenBucket {
    private final long burstNs;
    private final long costNs;
    private long paidUntilNs;
    private boolean used;

    /**
     * Creates a full bucket.
     *
     * @param burst the capacity.
     * @param perSecond the refill rate.
     */
    public TokenBucket(final int burst, final int perSecond) {
        costNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        burstNs = burst * costNs;
    }

    /**
     * Takes a token, if one is left.
     *
     * @param nowNs of any monotonic clock, always the same.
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
     * Tests whether a token is left.
     *
     * @param nowNs of the same clock.
     * @return whether {@link #take} would take it.
     */
    public boolean isLeft(final long nowNs) {
        return !used || paidUntilNs + costNs - nowNs <= burstNs;
    }
}
