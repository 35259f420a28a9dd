package io.everbook.site.aeron.driver;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.UdpChannel;
import io.everbook.api.EverbookException;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.Mtu;
import io.everbook.journal.Platform;
import io.everbook.logging.Log;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.idle.CpuPlan;
import io.everbook.site.aeron.idle.SocketSleeper;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.state.PartThreads;
import io.everbook.site.state.SendFailures;
import io.everbook.site.state.SiteState;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemNanoClock;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.ThreadFactory;

/** Configures a site's media driver: its clock, its buffers, and its send and receive endpoints. Stateless. */
public final class SiteDriver {
    /** The frame length of the log. It is no setting; see {@link DatagramSender}. */
    public static final int MTU_LENGTH = Mtu.MAX_FRAME;
    /** The term length of every stream except the log. */
    public static final int TERM_LENGTH = 1 << 20;

    /** Large enough for the traffic during a short stall of the driver, or the burst of a returning member. */
    public static final int SOCKET_BUFFER = 1 << 21;

    private static final Log LOGGER = Log.of(SiteDriver.class);

    private SiteDriver() {
    }

    /**
     * Builds the configuration of a site's media driver, whose {@link DriverDirectory} must have been claimed. The
     * caller closes the sleeper after the driver.
     */
    public static MediaDriver.Context context(
        final SiteConfig config,
        final SiteState state,
        final ConnectionOwners owners,
        final SocketSleeper sleeper,
        final ThreadFactory threads,
        final ErrorHandler errors) {
        final SendFailures failures = new SendFailures(errors, LOGGER, SystemNanoClock.INSTANCE);
        state.figures().add("sendsRefused", failures::count);
        owners.guard(config.clusterSecret()::opens, config.timers().sessionTimeoutNs());
        final ClientProbes probes = new ClientProbes(state.clients(), state.standbyReach(), owners);
        return AcceleratedClock.give(sleeper.give(new MediaDriver.Context()), config.timers())
            .aeronDirectoryName(config.aeronDirectory())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(false)
            .threadingMode(ThreadingMode.SHARED)
            .asyncExecutorEnabled(false)
            .termBufferSparseFile(true)
            .performStorageChecks(Platform.hasFileStores())
            .lowStorageWarningThreshold(DriverSpace.ofStream(config.logTermLength()))
            .publicationTermBufferLength(TERM_LENGTH)
            .ipcTermBufferLength(TERM_LENGTH)
            .mtuLength(Mtu.frameLength(config.clientMtu()))
            .unicastFlowControlRetransmitReceiverWindowMultiple(1)
            .multicastFlowControlRetransmitReceiverWindowMultiple(1)
            .nameResolver(resolver(config))
            .socketRcvbufLength(allowed(StandardSocketOptions.SO_RCVBUF))
            .socketSndbufLength(allowed(StandardSocketOptions.SO_SNDBUF))
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SiteSender(failures, probes, channel, status, context).mtu(config.logMtu(), config.clientMtu())
                    .relaying(owners.routes()))
            .congestControlSupplier(new StreamLiveness(config.self().ingress(), config.timers()))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> (isIngress(config, channel)
                ? new IngressEndpoint(probes, owners, channel, dispatcher, status, context)
                : new CatchupEndpoint(
                    config.self().catchup(), config.logTermLength(), owners, channel, dispatcher, status, context))
                .relaying(owners.routes()))
            .sharedThreadFactory(threads)
            .errorHandler(failures);
    }

    /** Gives the receiver, the sender and the conductor a pinned thread each, if {@code site.cpus} is set. */
    public static MediaDriver.Context dedicate(
        final MediaDriver.Context context, final CpuPlan cpus, final PartThreads threads) {
        return !cpus.isDedicated() ? context : context
            .threadingMode(ThreadingMode.DEDICATED)
            .sharedIdleStrategy(null) // The endpoints then register no sockets with the sleeper, and wake no thread.
            .receiverIdleStrategy(cpus.idle(CpuPlan.Role.RECEIVER, null, threads::isCurrent))
            .senderIdleStrategy(cpus.idle(CpuPlan.Role.SENDER, null, threads::isCurrent))
            .conductorIdleStrategy(cpus.idle(CpuPlan.Role.CONDUCTOR, null, threads::isCurrent))
            .receiverThreadFactory(threads)
            .senderThreadFactory(threads)
            .conductorThreadFactory(threads);
    }

    private static boolean isIngress(final SiteConfig config, final UdpChannel channel) {
        return config.self().ingress().equals(channel.channelUri().get(CommonContext.ENDPOINT_PARAM_NAME));
    }

    private static HostNameResolver resolver(final SiteConfig config) {
        HostNames.SYSTEM.await(config.sites().stream().flatMap(SiteMember::endpoints));
        return new HostNameResolver(config.self().endpoints().map(IpEndpoint::host));
    }

    /** Returns the buffer size that the kernel grants. */
    private static int allowed(final SocketOption<Integer> option) {
        try (DatagramChannel probe = DatagramChannel.open()) {
            return Math.min(SOCKET_BUFFER, probe.setOption(option, SOCKET_BUFFER).getOption(option));
        } catch (final IOException ex) {
            throw new EverbookException("cannot open a UDP socket: " + ex, ex);
        }
    }
}
