package io.everbook.site.aeron.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.everbook.site.SiteTimers;
import org.agrona.concurrent.NanoClock;

/**
 * The clock of a site's media driver, which runs ten times as fast as real time.
 *
 * <p>A driver repeats SETUP frames and end-of-stream heartbeats every 100 ms, and that interval is not configurable. In
 * every election, a follower that just missed the new leader's first SETUP frame would wait for the next. With this
 * clock the frames are repeated every 10 ms.
 *
 * <p>Every driver timeout must therefore be scaled. An unscaled timeout is ten times too short, and premature NAKs can
 * stall a cluster. The exceptions are client liveness and counter reuse, which use the wall clock. The driver does
 * apply the client liveness timeout with this clock to a half-written client command, and drops it after one second.
 * Thread safe.
 */
public final class AcceleratedClock implements NanoClock {
    private static final long HASTE = 10;
    /** Aeron's default of one microsecond suits a single data centre. A NAK is repeated after 100 times this delay. */
    private static final long NAK_DELAY_NS = 10_000;

    private final long startNs = System.nanoTime();

    @Override
    public long nanoTime() {
        return startNs + (System.nanoTime() - startNs) * HASTE;
    }

    /**
     * Sets this clock on a driver and scales its timeouts. Only the interval of status messages stays accelerated,
     * because they show a sender that a receiver is connected. The driver requires a timer interval below the client
     * liveness timeout without regard to the different clocks, which limits the interval to one second.
     */
    public static MediaDriver.Context give(final MediaDriver.Context context, final SiteTimers timers) {
        return context
            .nanoClock(new AcceleratedClock())
            .timerIntervalNs(Math.min(driverNs(timers.driverIntervalNs()), context.clientLivenessTimeoutNs() - 1))
            .imageLivenessTimeoutNs(driverNs(timers.imageLivenessNs()))
            .publicationConnectionTimeoutNs(driverNs(timers.publicationConnectionNs()))
            .publicationLingerTimeoutNs(driverNs(Configuration.PUBLICATION_LINGER_DEFAULT_NS))
            .publicationUnblockTimeoutNs(driverNs(Configuration.PUBLICATION_UNBLOCK_TIMEOUT_DEFAULT_NS))
            .untetheredWindowLimitTimeoutNs(driverNs(Configuration.UNTETHERED_WINDOW_LIMIT_TIMEOUT_DEFAULT_NS))
            .untetheredRestingTimeoutNs(driverNs(Configuration.UNTETHERED_RESTING_TIMEOUT_DEFAULT_NS))
            .flowControlReceiverTimeoutNs(driverNs(Configuration.FLOW_CONTROL_RECEIVER_TIMEOUT_DEFAULT_NS))
            .nakUnicastDelayNs(driverNs(NAK_DELAY_NS))
            .nakMulticastMaxBackoffNs(driverNs(Configuration.NAK_MAX_BACKOFF_DEFAULT_NS))
            .retransmitUnicastLingerNs(driverNs(Configuration.RETRANSMIT_UNICAST_LINGER_DEFAULT_NS))
            .conductorCycleThresholdNs(driverNs(Configuration.CONDUCTOR_CYCLE_THRESHOLD_DEFAULT_NS))
            .senderCycleThresholdNs(driverNs(Configuration.SENDER_CYCLE_THRESHOLD_DEFAULT_NS))
            .receiverCycleThresholdNs(driverNs(Configuration.RECEIVER_CYCLE_THRESHOLD_DEFAULT_NS))
            .nameResolverThresholdNs(driverNs(Configuration.NAME_RESOLVER_THRESHOLD_DEFAULT_NS))
            .reResolutionCheckIntervalNs(driverNs(Configuration.RE_RESOLUTION_CHECK_INTERVAL_DEFAULT_NS));
    }

    /** Converts a real duration to the driver's faster time. */
    public static long driverNs(final long nanoseconds) {
        return nanoseconds * HASTE;
    }
}
