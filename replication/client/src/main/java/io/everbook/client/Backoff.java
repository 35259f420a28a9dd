package io.everbook.client;

/**
 * Computes an exponential backoff: the delay doubles after each failure, up to a maximum. This class is not thread
 * safe.
 */
final class Backoff {
    private final long minNs;
    private final long maxNs;
    private long nextNs;

    Backoff(final ClientTimeouts timeouts) {
        minNs = timeouts.minBackoffNs();
        maxNs = timeouts.maxBackoffNs();
        nextNs = minNs;
    }

    long nextNs() {
        final long waitNs = nextNs;
        nextNs = Math.min(maxNs, 2 * nextNs);
        return waitNs;
    }

    void reset() {
        nextNs = minNs;
    }
}
