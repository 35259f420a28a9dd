package io.everbook.testkit.process;

import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.util.concurrent.TimeUnit;

/**
 * A site's wall clock with an offset that a fault can change. Thread-safe.
 */
public final class SteppedClock implements EpochNanoClock {
    private volatile long offsetNs;

    /**
     * Creates a clock that is right.
     */
    public SteppedClock() {
    }

    /**
     * Sets how far it is off, at once.
     *
     * @param offsetMs milliseconds; positive: ahead.
     */
    public void offset(final long offsetMs) {
        offsetNs = TimeUnit.MILLISECONDS.toNanos(offsetMs);
    }

    @Override
    public long nanoTime() {
        return SystemEpochNanoClock.INSTANCE.nanoTime() + offsetNs;
    }
}
