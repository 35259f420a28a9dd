package io.everbook.feed;

import java.util.concurrent.TimeUnit;

/**
 * How patient a {@link MarketDataReceiver} is.
 *
 * @param reorderNs how long a packet may be late before it is asked for.
 * @param retryNs   how long an answer may be late before it is asked for again.
 * @param retries   how often a packet is asked for in vain before a snapshot is.
 * @param silenceNs how long nothing may come before the source is taken for silent; several of its heartbeats.
 */
public record ReceiverTimes(long reorderNs, long retryNs, int retries, long silenceNs) {
    /** Five heartbeats of {@code io.everbook.publish}: 500 ms. */
    public static final long SILENCE_DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** For a local network: 200 µs, 20 ms, 10 times, 500 ms. */
    public static final ReceiverTimes DEFAULT =
        new ReceiverTimes(TimeUnit.MICROSECONDS.toNanos(200), TimeUnit.MILLISECONDS.toNanos(20), 10);

    /**
     * Checks the times.
     *
     * @param reorderNs how long a packet may be late before it is asked for.
     * @param retryNs   how long an answer may be late before it is asked for again.
     * @param retries   how often a packet is asked for in vain before a snapshot is.
     * @param silenceNs how long nothing may come before the source is taken for silent.
     */
    public ReceiverTimes {
        if (reorderNs < 0 || retryNs < 1 || retries < 1 || silenceNs < 1) {
            throw new IllegalArgumentException("reorderNs " + reorderNs + ", retryNs " + retryNs + ", retries "
                + retries + ", silenceNs " + silenceNs + ": reorderNs must be at least 0, and the others at least 1");
        }
    }

    /**
     * Sets the times, with {@link #SILENCE_DEFAULT_NS}.
     *
     * @param reorderNs how long a packet may be late before it is asked for.
     * @param retryNs   how long an answer may be late before it is asked for again.
     * @param retries   how often a packet is asked for in vain before a snapshot is.
     */
    public ReceiverTimes(final long reorderNs, final long retryNs, final int retries) {
        this(reorderNs, retryNs, retries, SILENCE_DEFAULT_NS);
    }
}
