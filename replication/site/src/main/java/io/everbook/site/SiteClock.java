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
 * The clock of the log and of elections, a {@link SteadyClock}: a step of the machine's clock, forward or back, neither
 * starts an election nor makes engine time jump. One thread moves it, the consensus module's; any other may read it.
 */
public final class SiteClock implements ClusterClock {
    private final EpochNanoClock wall;
    private final SteadyClock steady;

    /**
     * Creates a clock on the system's clocks.
     */
    public SiteClock() {
        this(SystemEpochNanoClock.INSTANCE, SystemNanoClock.INSTANCE);
    }

    /**
     * Creates a clock on given clocks.
     *
     * @param wall      to start from and to be slewed toward.
     * @param monotonic to move by.
     */
    public SiteClock(final EpochNanoClock wall, final NanoClock monotonic) {
        this.wall = wall;
        steady = new SteadyClock(wall, monotonic);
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
     * Reads the clock without moving it; any thread.
     *
     * @return nanoseconds since the epoch.
     */
    @Internal
    public long readNs() {
        return steady.read();
    }

    /**
     * Reads the machine's clock, which this one is slewed toward; any thread.
     *
     * @return nanoseconds since the epoch.
     */
    @Internal
    public long wallNs() {
        return wall.nanoTime();
    }
}
