package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.driver.InquiryClient;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Exercises the code of a leader change before the site votes, so that class loading and linking do not delay the first
 * failover. On the site's own driver it adds a log publication as a leader does, subscribes as a follower does, sends
 * one message and closes both.
 *
 * <p>The subscription uses an ephemeral port, so other sites are not involved. A timeout is harmless. Runs on the
 * calling thread.
 */
public final class LogWarmUp {
    private static final int STREAM = 22;
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final FragmentHandler UNREAD = (buffer, offset, length, header) -> { };

    private LogWarmUp() {
    }

    /**
     * Runs the warm-up.
     *
     * @param config of the site, whose driver runs.
     * @return whether the message passed.
     */
    public static boolean run(final SiteConfig config) {
        return run(config, TIMEOUT_NS);
    }

    static boolean run(final SiteConfig config, final long timeoutNs) {
        final String host = config.self().archiveHost();
        try (Aeron aeron = InquiryClient.connect(config.aeronDirectory(), "rehearsal");
            Subscription follower = aeron.addSubscription("aeron:udp?endpoint=" + host + ":0", STREAM);
            ExclusivePublication leader = aeron.addExclusivePublication(
                "aeron:udp?control-mode=manual|term-length=64k|control=" + host + ":0", STREAM)) {
            if (!holds(aeron, timeoutNs, () -> follower.tryResolveChannelEndpointPort() != null)) {
                return false;
            }
            leader.addDestination(follower.tryResolveChannelEndpointPort());
            final UnsafeBuffer message = new UnsafeBuffer(new byte[Long.BYTES]);
            return holds(aeron, timeoutNs, () -> leader.offer(message) > 0)
                && holds(aeron, timeoutNs, () -> follower.poll(UNREAD, 1) > 0);
        }
    }

    private static boolean holds(final Aeron aeron, final long timeoutNs, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNs > timeoutNs) {
                return false;
            }
            aeron.conductorAgentInvoker().invoke();
            LockSupport.parkNanos(POLL_NS);
        }
        return true;
    }
}
