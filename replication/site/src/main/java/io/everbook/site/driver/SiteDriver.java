package io.everbook.site.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.IpOnlyResolver;
import io.everbook.site.SiteConfig;
import io.everbook.site.idle.SocketSleeper;
import io.everbook.site.state.SendFailures;
import io.everbook.site.state.StatusMetrics;
import io.everbook.site.validation.ConnectionOwners;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SystemNanoClock;

import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.ThreadFactory;

/**
 * The media driver of a site: its clock, its buffers, and what it does with a packet that comes or can't leave.
 */
public final class SiteDriver {
    public static final int MTU_LENGTH = 1_408;
    /** Of every stream but the log. */
    public static final int TERM_LENGTH = 1 << 20;

    /** Holds what a member sends while the driver is away for a moment, or a whole burst of a returning one. */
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
        final StatusMetrics figures,
        final ReceiverLiveness signs,
        final ConnectionOwners speakers,
        final SocketSleeper sleeper,
        final ThreadFactory threads,
        final ErrorHandler errors) {
        final SendFailures failures = new SendFailures(errors, LOGGER, SystemNanoClock.INSTANCE);
        figures.add("sendsRefused", failures::count);
        speakers.guard(config.clusterSecret()::opens, config.timers().sessionTimeoutNs());
        return AcceleratedClock.give(new MediaDriver.Context(), config.timers())
            .aeronDirectoryName(config.aeronDirectory())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(false)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(sleeper)
            .asyncExecutorEnabled(false)
            .termBufferSparseFile(true)
            .publicationTermBufferLength(TERM_LENGTH)
            .ipcTermBufferLength(TERM_LENGTH)
            .mtuLength(MTU_LENGTH)
            .unicastFlowControlRetransmitReceiverWindowMultiple(1)
            .multicastFlowControlRetransmitReceiverWindowMultiple(1)
            .nameResolver(new IpOnlyResolver())
            .socketRcvbufLength(allowed(StandardSocketOptions.SO_RCVBUF))
            .socketSndbufLength(allowed(StandardSocketOptions.SO_SNDBUF))
            .sendChannelEndpointSupplier((channel, status, context) ->
                new SiteSender(failures, signs, channel, status, context))
            .congestControlSupplier(new StreamLiveness(config.self().ingress(), config.timers()))
            .receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> new CatchupEndpoint(
                config.self().catchup(), config.logTermLength(), speakers, channel, dispatcher, status, context))
            .sharedThreadFactory(threads)
            .errorHandler(failures);
    }

    /** As much of the buffer as the machine gives to a socket. */
    private static int allowed(final SocketOption<Integer> option) {
        try (DatagramChannel probe = DatagramChannel.open()) {
            return Math.min(SOCKET_BUFFER, probe.setOption(option, SOCKET_BUFFER).getOption(option));
        } catch (final IOException ex) {
            throw new EverbookException("cannot open a UDP socket: " + ex, ex);
        }
    }
}
