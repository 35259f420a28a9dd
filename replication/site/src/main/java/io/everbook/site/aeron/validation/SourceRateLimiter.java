package io.everbook.site.aeron.validation;

import java.net.InetSocketAddress;

/**
 * A rate limiter per source address, so that one sender cannot use up the allowance of others. Addresses are hashed
 * into a fixed table, which bounds the memory. Not thread safe; it does not allocate.
 */
final class SourceRateLimiter {
    private static final int COUNT = 64;

    private final TokenBucket[] shares = new TokenBucket[COUNT];

    SourceRateLimiter(final int burst, final int perSecond) {
        for (int i = 0; i < COUNT; i++) {
            shares[i] = new TokenBucket(burst, perSecond);
        }
    }

    /** Takes a token of the source, if one is left. */
    boolean take(final InetSocketAddress source, final long nowNs) {
        final int hash = source.getAddress().hashCode();
        return shares[(hash ^ hash >>> Byte.SIZE ^ hash >>> Short.SIZE ^ hash >>> 3 * Byte.SIZE) & COUNT - 1]
            .take(nowNs);
    }
}
