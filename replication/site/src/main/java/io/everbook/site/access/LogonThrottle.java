package io.everbook.site.access;

import io.everbook.site.aeron.validation.TokenBucket;

import java.util.LinkedHashMap;
import java.util.Map;

/** Limits the rate of failed logons per address. It remembers the addresses that failed most recently. Thread safe. */
public final class LogonThrottle {
    private static final int ADDRESSES = 1_024;

    private final int atOnce;
    private final int perSecond;
    private final Map<String, TokenBucket> failures = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<String, TokenBucket> eldest) {
            return size() > ADDRESSES;
        }
    };

    /** Allows a burst of failures, and then a number per second. */
    public LogonThrottle(final int atOnce, final int perSecond) {
        this.atOnce = atOnce;
        this.perSecond = perSecond;
    }

    /** Whether a logon from this address:port may be checked now. */
    public synchronized boolean allows(final String source, final long nowNs) {
        final TokenBucket left = failures.get(Networks.address(source));
        return left == null || left.isLeft(nowNs);
    }

    /** Counts a failure. */
    public synchronized void failed(final String source, final long nowNs) {
        failures.computeIfAbsent(Networks.address(source), first -> new TokenBucket(atOnce, perSecond)).take(nowNs);
    }
}
