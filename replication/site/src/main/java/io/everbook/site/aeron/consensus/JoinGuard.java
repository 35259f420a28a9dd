package io.everbook.site.aeron.consensus;

import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.AeronException.Category;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Adds a timeout to an unbounded wait in Aeron Cluster 1.51.0. When a member joins a new leader's log, its service
 * waits for the log's image ({@code ClusteredServiceAgent.awaitImage}) and its consensus module waits for the service
 * ({@code ConsensusModuleAgent.awaitServicesReady}). If that leader is replaced in between, the image never arrives and
 * the member hangs without an error.
 *
 * <p>Both waits call idle strategies, so the strategies abort them. The service's strategy throws first, after longer
 * than any healthy join takes. The consensus module's strategy follows, which restarts the election. The two components
 * share one guard, and each strategy is used only by its component's thread.
 */
public final class JoinGuard {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(5);

    private final AtomicBoolean abandoned = new AtomicBoolean();
    private final NanoClock clock;
    private final LongSupplier imageTimeoutNs;

    /** {@code imageTimeoutNs} returns a shorter limit while the service can only be waiting for a leader's log. */
    public JoinGuard(final NanoClock clock, final LongSupplier imageTimeoutNs) {
        this.clock = clock;
        this.imageTimeoutNs = imageTimeoutNs;
    }

    /** Aeron asks for one strategy for the duty cycle and one for the waits inside it, which must be the same. */
    public Supplier<IdleStrategy> ofService(final IdleStrategy strategy) {
        final IdleStrategy one = new ServiceIdle(strategy);
        return () -> one;
    }

    /** Wraps the consensus module's idle strategy so that this guard sees its waits. */
    public Supplier<IdleStrategy> ofConsensus(final IdleStrategy strategy) {
        final IdleStrategy one = new ConsensusIdle(strategy);
        return () -> one;
    }

    private final class ServiceIdle implements IdleStrategy {
        private final IdleStrategy strategy;
        private boolean started;
        private boolean waiting;
        private long sinceNs;

        private ServiceIdle(final IdleStrategy strategy) {
            this.strategy = strategy;
        }

        /** Called from the duty cycle, so any wait has ended and the service has started. */
        @Override
        public void idle(final int workCount) {
            started = true;
            waiting = false;
            strategy.idle(workCount);
        }

        /** A wait inside a duty cycle. */
        @Override
        public void idle() {
            final long nowNs = clock.nanoTime();
            if (!waiting) {
                waiting = true;
                sinceNs = nowNs;
            } else if (started && nowNs - sinceNs > Math.min(LIMIT_NS, imageTimeoutNs.getAsLong())) {
                waiting = false;
                abandoned.set(true);
                throw new ClusterException("the log was not joined because its leader is gone", Category.WARN);
            }
            strategy.idle();
        }

        @Override
        public void reset() {
            waiting = false;
            strategy.reset();
        }
    }

    private final class ConsensusIdle implements IdleStrategy {
        private final IdleStrategy strategy;

        private ConsensusIdle(final IdleStrategy strategy) {
            this.strategy = strategy;
        }

        @Override
        public void idle(final int workCount) {
            check();
            strategy.idle(workCount);
        }

        @Override
        public void idle() {
            check();
            strategy.idle();
        }

        @Override
        public void reset() {
            strategy.reset();
        }

        private void check() {
            if (abandoned.get() && abandoned.compareAndSet(true, false)) {
                throw new ClusterException("the election restarts: the leader's log was not joined", Category.WARN);
            }
        }
    }
}
