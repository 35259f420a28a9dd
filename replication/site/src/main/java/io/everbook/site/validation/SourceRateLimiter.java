package io.everbook.site.validation;

import java.net.InetSocketAddress;

/**
 * An allowance for each address that packets come from, so that who sends too much takes nothing from the others.
 * Addresses are told apart by a few bits of their hash, which bounds the memory. Used by one thread; allocates nothing.
 */
final class SourceRateLimiter {
    private static final int COUNT = 64;

    private final TokenBucket[] shares = new TokenBucket[COUNT];

    SourceRateLimiter(final int burst, final int perSecond) {
        for (int i = 0; i < COUNT; i++) {
            shares[i] = new TokenBucket(burst, perSecond);
        }
    }

    /** Takes one of the source's share, if one is left. */
    boolean take(final InetSocketAddress source, final long nowNs) {
        final int hash = source.getAddress().hashCode();
        return shares[(hash ^ hash >>> Byte.SIZE ^ hash >>> Short.SIZE ^ hash >>> 3 * Byte.SIZE) & COUNT - 1]
            .take(nowNs);
    }
}
