package io.everbook.site.aeron.consensus;

import io.aeron.cluster.service.ClusterClock;

import java.util.concurrent.TimeUnit;

/**
 * The consensus module's clock, which calls one hook before each reading. Aeron reads it at the start of each duty
 * cycle and after each member's report, and offers no other callback at those points.
 *
 * @param clock the source of the time.
 * @param hook {@link ElectionSupervisor#supervise}.
 */
public record ElectionClock(ClusterClock clock, Runnable hook) implements ClusterClock {
    @Override
    public TimeUnit timeUnit() {
        return clock.timeUnit();
    }

    @Override
    public long time() {
        hook.run();
        return clock.time();
    }
}
