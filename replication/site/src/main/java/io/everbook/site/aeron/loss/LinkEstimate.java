package io.everbook.site.aeron.loss;

import java.util.concurrent.TimeUnit;

/**
 * The round trip time to the sender of one image, and the receive window that follows from it.
 *
 * <p>The round trip is measured with Aeron's RTTM frames, which every driver answers, and only while a stream is busy
 * or has gaps. The window grows towards what {@value #BYTES_PER_US} MB/s need at the shortest round trip, so neither a
 * queue nor a pause enlarges it. Heavy loss means that the link is full, and halves it. It never falls below the
 * driver's own window, which suffices up to 2 ms. Used by the driver's receiver.
 */
public final class LinkEstimate {
    private static final int BYTES_PER_US = 64;
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_ROUND_TRIP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long JITTER_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int BUSY_BYTES = 1 << 15;
    /** Loss is heavy if more than one byte in so many is missing. */
    private static final int HEAVY_LOSS = 8;

    private long highest;
    private long periodPosition;
    private long periodNs;
    private long lostBytes;
    private long echoedNs;
    private long roundTripNs;
    private long shortestNs;
    private int window;
    private boolean hasBeenFull;

    /** Starts without a measurement. */
    public LinkEstimate(final long position, final long nowNs) {
        highest = position;
        periodPosition = position;
        periodNs = nowNs - PERIOD_NS;
        echoedNs = periodNs;
    }

    /** The position up to which the sender is known to have sent. */
    long highest() {
        return highest;
    }

    /** The smoothed round trip time, or 0 before the first measurement. */
    long roundTripNs() {
        return roundTripNs;
    }

    /** The sender has reached this position. */
    public void onSent(final long position) {
        highest = Math.max(highest, position);
    }

    void onLoss(final long bytes) {
        lostBytes += bytes;
    }

    /** Ends a period if that is due. If it returns true, the caller sends a measurement with this time. */
    public boolean endsPeriod(final boolean hasGaps, final long nowNs) {
        final long bytes = highest - periodPosition;
        if (nowNs - periodNs < Math.max(PERIOD_NS, roundTripNs) || bytes < BUSY_BYTES && !hasGaps) {
            return false;
        }
        if (lostBytes > Math.max(bytes, BUSY_BYTES) / HEAVY_LOSS) {
            window /= 2;
            hasBeenFull = true;
        } else if (bytes >= BUSY_BYTES) {
            final long needed = TimeUnit.NANOSECONDS.toMicros(shortestNs) * BYTES_PER_US;
            window = (int) Math.min(needed, window + (hasBeenFull ? window / HEAVY_LOSS : window));
        }
        periodPosition = highest;
        periodNs = nowNs;
        lostBytes = 0;
        return true;
    }

    /** A measurement has returned. Duplicates, and times at which none can have been sent, are ignored. */
    public void onEcho(final long sentNs, final long nowNs) {
        final long sampleNs = nowNs - sentNs;
        if (sentNs - echoedNs <= 0 || periodNs - sentNs < 0 || sampleNs <= 0 || sampleNs > MAX_ROUND_TRIP_NS) {
            return;
        }
        echoedNs = sentNs;
        shortestNs = roundTripNs == 0 ? sampleNs : Math.min(shortestNs, sampleNs);
        // A sender's pause must not delay the repairs that follow it.
        roundTripNs = roundTripNs == 0 ? sampleNs : (roundTripNs + Math.min(sampleNs, 2 * roundTripNs + JITTER_NS)) / 2;
    }

    /** Returns the window to advertise, which is at least the driver's and otherwise at most the limit. */
    public int window(final int ofDriver, final int limit) {
        window = Math.max(ofDriver, Math.min(window, limit));
        return window;
    }
}
