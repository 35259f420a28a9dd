package io.everbook.site.aeron.driver;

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
 * Gives client streams a longer liveness timeout and fewer status messages than the streams between sites.
 *
 * <p>An inactive stream between sites must be closed quickly so that it does not mislead an election. A client's stream
 * must last as long as its session, or a GC pause of one second would close the session and cancel its orders. With the
 * {@link AcceleratedClock}, status messages are also due every 20 ms, which does not scale to a thousand clients.
 *
 * <p>The driver has one setting for all streams, but reads it just after it has asked this class for a new stream's
 * congestion control. The congestion control is Aeron's own, with a larger window for standby feeds. Used by the
 * driver's conductor.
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
