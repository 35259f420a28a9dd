package io.everbook.site.driver;

import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import io.aeron.driver.DefaultCongestionControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.everbook.site.SiteTimers;
import io.everbook.site.replication.ReplicationAgent;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.CountersManager;

import java.net.InetSocketAddress;
import java.util.Set;

/**
 * Lets a client's stream outlive its silence for as long as its session does, and asks less of it.
 *
 * <p>Between sites a stream that went silent must be given up soon, so that an election isn't misled by it. But the
 * consensus module closes a client's session when its stream is gone, and the engine then cancels its orders: a client
 * that collects garbage for a second would lose them. And by {@link AcceleratedClock} whoever sends is told every 20 ms
 * that somebody listens, which is more than a site can say to a thousand clients. The driver has one limit for all
 * streams. It reads the limits when a stream begins, right after it has asked here for the stream's congestion control,
 * which is Aeron's own, with a window for a long way where a standby is fed.
 *
 * <p>Used by the driver's thread alone.
 */
final class StreamLiveness implements CongestionControlSupplier {
    private static final long STATUS_NS = Configuration.STATUS_MESSAGE_TIMEOUT_DEFAULT_NS;
    /** These stay open between all sites, and from every client to every site, and carry little. */
    private static final Set<Integer> SELDOM =
        Set.of(ReplicationAgent.BEACONS, StreamIds.INQUIRY, StreamIds.PEER_STATUS);
    private static final long SELDOM_STATUS_NS = 4 * STATUS_NS;

    private final CongestionControlSupplier controls = new DefaultCongestionControlSupplier();
    private final String ingress;
    private final long clientNs;
    private final long siteNs;

    StreamLiveness(final String ingress, final SiteTimers timers) {
        this.ingress = ingress;
        siteNs = AcceleratedClock.driverNs(timers.imageLivenessNs());
        clientNs = Math.max(siteNs, AcceleratedClock.driverNs(timers.sessionTimeoutNs()));
    }

    @Override
    public CongestionControl newInstance(
        final long registrationId,
        final UdpChannel channel,
        final int streamId,
        final int sessionId,
        final int termLength,
        final int mtuLength,
        final InetSocketAddress controlAddress,
        final InetSocketAddress sourceAddress,
        final NanoClock clock,
        final MediaDriver.Context context,
        final CountersManager counters) {
        final int window = context.initialWindowLength();
        final boolean isClient = ingress.equals(channel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME));
        context
            .initialWindowLength(streamId == ReplicationAgent.RECORDS ? ReplicationAgent.WINDOW : window)
            .imageLivenessTimeoutNs(isClient ? clientNs : siteNs)
            .statusMessageTimeoutNs(isClient ? AcceleratedClock.driverNs(STATUS_NS)
                : SELDOM.contains(streamId) ? SELDOM_STATUS_NS : STATUS_NS);
        try {
            return controls.newInstance(registrationId, channel, streamId, sessionId, termLength, mtuLength,
                controlAddress, sourceAddress, clock, context, counters);
        } finally {
            context.initialWindowLength(window);
        }
    }
}
