package io.everbook.site.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.everbook.site.SiteTimers;
import org.agrona.concurrent.NanoClock;

/**
 * The clock of a site's media driver, which runs ten times as fast as time.
 *
 * <p>Why: a driver repeats the SETUP frame that opens a stream, and the heartbeat that tells its end, every 100 ms of
 * its clock, and that can't be set. A follower that begins to listen right after the new leader's first SETUP frame
 * would wait for the next, in every election. By this clock they come every 10 ms.
 *
 * <p>So the driver's own limits are given in its time. One that is forgotten is ten times too short: requests for
 * missing data that came too fast once stopped a whole cluster whenever a site returned. By the wall clock it measures
 * how long its clients are silent, and when a counter may be used again: those two stay as they are. (Only a command
 * that a client began to write and left unfinished is dropped by this clock and the clients' limit, after a second.)
 * Safe for several threads.
 */
public final class AcceleratedClock implements NanoClock {
    private static final long HASTE = 10;
    /** Aeron's microsecond is meant for one data center. After a hundred times this, it is asked for again. */
    private static final long NAK_DELAY_NS = 10_000;

    private final long startNs = System.nanoTime();

    @Override
    public long nanoTime() {
        return startNs + (System.nanoTime() - startNs) * HASTE;
    }

    /**
     * Gives a driver this clock, and its limits in this clock's time. Status messages alone stay as fast as the clock
     * is: they tell a sender that somebody listens. And the driver refuses to look after its limits less often than its
     * clients may be silent, without regard to the clocks: a second is the most.
     *
     * @param context of the driver.
     * @param timers  of the site.
     * @return the context.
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
