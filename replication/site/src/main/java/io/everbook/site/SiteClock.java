package io.everbook.site;

import io.aeron.cluster.service.ClusterClock;
import io.everbook.api.internal.Internal;
import io.everbook.embedded.SteadyClock;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.util.concurrent.TimeUnit;

/**
 * The clock for log timestamps and elections. It is a {@link SteadyClock}, so a step of the machine's clock in either
 * direction neither starts an election nor makes engine time jump. If the other sites contradict the machine's clock,
 * it follows their time instead. The consensus module's thread advances it, and any thread may read it.
 */
public final class SiteClock implements ClusterClock {
    private final EpochNanoClock wall;
    private final NanoClock monotonic;
    private volatile long correctionNs;
    private volatile SteadyClock steady;

    /**
     * Creates a clock on the system's clocks.
     */
    public SiteClock() {
        this(SystemEpochNanoClock.INSTANCE, SystemNanoClock.INSTANCE);
    }

    /**
     * Creates a clock from the given time sources.
     *
     * @param wall supplies the initial time and the time toward which the clock is slewed.
     * @param monotonic measures elapsed time.
     */
    public SiteClock(final EpochNanoClock wall, final NanoClock monotonic) {
        this.wall = wall;
        this.monotonic = monotonic;
        correct(0, true);
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time() {
        return steady.nanoTime();
    }

    /**
     * Sets how far the machine's clock is from the time that this clock follows.
     *
     * @param byNs what to add to the machine's clock.
     * @param jumps whether to take that time at once, which is allowed only while no consensus module runs.
     * @hidden
     */
    @Internal
    public void correct(final long byNs, final boolean jumps) {
        correctionNs = byNs;
        if (jumps) {
            steady = new SteadyClock(() -> wall.nanoTime() + correctionNs, monotonic);
        }
    }

    /**
     * Reads the clock without moving it; any thread.
     *
     * @return nanoseconds since the epoch.
     * @hidden
     */
    @Internal
    public long readNs() {
        return steady.read();
    }

    /**
     * Reads the machine's clock; any thread.
     *
     * @return nanoseconds since the epoch.
     * @hidden
     */
    @Internal
    public long wallNs() {
        return wall.nanoTime();
    }
}
