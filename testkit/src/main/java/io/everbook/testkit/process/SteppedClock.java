package io.everbook.testkit.process;

import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.util.concurrent.TimeUnit;

/** A site's wall clock with an offset that a fault can change. Thread-safe. */
public final class SteppedClock implements EpochNanoClock {
    private volatile long offsetNs;

    /** Creates a clock without an offset. */
    public SteppedClock() {
    }

    /**
     * Sets the offset, with immediate effect.
     *
     * @param offsetMs the clock offset in milliseconds, which is positive for a fast clock.
     */
    public void offset(final long offsetMs) {
        offsetNs = TimeUnit.MILLISECONDS.toNanos(offsetMs);
    }

    @Override
    public long nanoTime() {
        return SystemEpochNanoClock.INSTANCE.nanoTime() + offsetNs;
    }
}
