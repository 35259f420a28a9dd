package io.everbook.feed;

import java.util.concurrent.TimeUnit;

/**
 * The timeouts of a {@link MarketDataReceiver}. All times are in nanoseconds.
 *
 * @param reorderNs the time to wait for a missing packet before requesting it.
 * @param retryNs the time to wait for a response before repeating a request.
 * @param retries the number of failed retransmission requests after which a snapshot is requested.
 * @param silenceNs the time without messages after which the receiver is STALE; use several heartbeat intervals.
 */
public record ReceiverTimes(long reorderNs, long retryNs, int retries, long silenceNs) {
    /** The default of {@code silenceNs}: 500 ms, which is five heartbeat intervals of {@code io.everbook.publish}. */
    public static final long SILENCE_DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Settings for a local network: 200 µs for reordering, 10 attempts 20 ms apart, and STALE after 500 ms. */
    public static final ReceiverTimes DEFAULT =
        new ReceiverTimes(TimeUnit.MICROSECONDS.toNanos(200), TimeUnit.MILLISECONDS.toNanos(20), 10);

    /**
     * Creates the settings. All times are in nanoseconds.
     *
     * @param reorderNs the time to wait for a missing packet before requesting it.
     * @param retryNs the time to wait for a response before repeating a request.
     * @param retries the number of failed retransmission requests after which a snapshot is requested.
     * @param silenceNs the time without messages after which the receiver is STALE.
     * @throws IllegalArgumentException if {@code reorderNs} is negative or another value is below 1.
     */
    public ReceiverTimes {
        if (reorderNs < 0 || retryNs < 1 || retries < 1 || silenceNs < 1) {
            throw new IllegalArgumentException("reorderNs " + reorderNs + ", retryNs " + retryNs + ", retries "
                + retries + ", silenceNs " + silenceNs + ": reorderNs must be at least 0, and the others at least 1");
        }
    }

    /**
     * Creates the settings with {@link #SILENCE_DEFAULT_NS}. All times are in nanoseconds.
     *
     * @param reorderNs the time to wait for a missing packet before requesting it.
     * @param retryNs the time to wait for a response before repeating a request.
     * @param retries the number of failed retransmission requests after which a snapshot is requested.
     */
    public ReceiverTimes(final long reorderNs, final long retryNs, final int retries) {
        this(reorderNs, retryNs, retries, SILENCE_DEFAULT_NS);
    }
}
