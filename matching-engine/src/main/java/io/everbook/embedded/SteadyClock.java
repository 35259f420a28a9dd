package io.everbook.embedded;

import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;

/**
 * A clock that never jumps or runs backwards, in nanoseconds since the epoch. It starts from the wall clock, advances
 * with the monotonic clock, and is slewed towards the wall clock by at most 500 ppm.
 *
 * <p>A step of the system clock, made by hand or by a faulty time source, therefore does not expire orders or start
 * auctions. One thread advances the clock; any thread may call {@link #read()}.
 */
public final class SteadyClock implements EpochNanoClock {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_SLEW_NS_PER_SECOND = 500_000;

    private final EpochNanoClock wall;
    private final NanoClock monotonic;
    private volatile Segment segment;

    /** Creates a clock that is based on the system's wall clock and monotonic clock. */
    public SteadyClock() {
        this(SystemEpochNanoClock.INSTANCE, SystemNanoClock.INSTANCE);
    }

    /**
     * Creates a clock that is based on the given clocks.
     *
     * @param wall the clock to start from and to slew towards.
     * @param monotonic the clock that measures elapsed time.
     */
    public SteadyClock(final EpochNanoClock wall, final NanoClock monotonic) {
        this.wall = wall;
        this.monotonic = monotonic;
        segment = new Segment(monotonic.nanoTime(), wall.nanoTime(), 0);
    }

    @Override
    public long nanoTime() {
        final long now = monotonic.nanoTime();
        final long time = segment.time(now);
        if (now - segment.start() >= SECOND_NS) {
            beginSegment(now, time);
        }
        return time;
    }

    /**
     * Reads the time without adjusting the clock. Any thread may call this method.
     *
     * @return nanoseconds since the epoch.
     */
    public long read() {
        return segment.time(monotonic.nanoTime());
    }

    private void beginSegment(final long now, final long time) {
        final long behind = wall.nanoTime() - time;
        segment = new Segment(
            now, time, Math.max(-MAX_SLEW_NS_PER_SECOND, Math.min(MAX_SLEW_NS_PER_SECOND, behind)));
    }

    private record Segment(long start, long startTime, long slewNsPerSecond) {
        long time(final long now) {
            final long elapsed = now - start;
            return startTime + elapsed + Math.min(elapsed, SECOND_NS) * slewNsPerSecond / SECOND_NS;
        }
    }
}
