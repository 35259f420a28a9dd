package io.everbook.site.aeron.validation;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.ConsensusModule;
import io.everbook.api.EverbookException;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.site.IpEndpoint;
import org.agrona.SystemUtil;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;

/**
 * Validates the response channel and stream that a request names, for every port that responds. A site opens the
 * channel before the sender has authenticated, so it must not lead into the site's own streams or configure the media
 * driver. Stateless.
 */
public final class ResponseChannels {
    private static final int TERM_LENGTH_MAX = 1 << 24;
    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();
    private static final Set<Integer> STANDBY_STREAMS = Set.of(26, 27);
    /** What Aeron's and Everbook's clients set, and parameters that concern only the receiver. */
    private static final Set<String> PARAMETERS = Set.of("endpoint", "alias", "term-length", "mtu", "sparse",
        "session-id", "nak-delay", "rejoin", "reliable", "rcv-wnd", "tether");

    private ResponseChannels() {
    }

    /**
     * Reduces a response channel to its endpoint.
     *
     * @param channel that a request names.
     * @return a UDP channel with no parameter but the endpoint and a token's alias, which selects a return path.
     * @throws EverbookException if no response may go there.
     */
    public static String reduce(final String channel, final int stream) {
        final ChannelUri uri = ChannelUri.parse(channel);
        if (!isUnicast(uri) || isReserved(stream)) {
            throw new EverbookException("a request names the response channel '" + channel + "' and stream " + stream
                + "; expected aeron:udp?endpoint=address:port with a unicast address, and a stream that sites do not"
                + " use among themselves");
        }
        final String alias = uri.get(CommonContext.ALIAS_PARAM_NAME, "");
        return "aeron:udp?endpoint=" + uri.get(CommonContext.ENDPOINT_PARAM_NAME)
            + (ConnectionToken.isAlias(alias) ? "|alias=" + alias : "");
    }

    /** Whether Aeron's cluster or archive may open the channel as it is. */
    static boolean isSafe(final String channel, final int stream) {
        try {
            final ChannelUri uri = ChannelUri.parse(channel);
            final Set<String> names = new HashSet<>();
            uri.forEachParameter((name, value) -> names.add(name));
            final String termLength = uri.get(CommonContext.TERM_LENGTH_PARAM_NAME, "0");
            return isUnicast(uri) && !isReserved(stream) && PARAMETERS.containsAll(names)
                && SystemUtil.parseSize(CommonContext.TERM_LENGTH_PARAM_NAME, termLength) <= TERM_LENGTH_MAX
                && "true".equals(uri.get(CommonContext.SPARSE_PARAM_NAME, "true"))
                && !ChannelUri.isTagged(uri.get(CommonContext.SESSION_ID_PARAM_NAME, "0"));
        } catch (final IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException ex) {
            return false;
        }
    }

    /** Returns null if the channel has no literal IP endpoint. */
    static InetAddress address(final ChannelUri uri) {
        final String endpoint = uri.get(CommonContext.ENDPOINT_PARAM_NAME, "");
        return IpEndpoint.isEndpoint(endpoint) ? IpEndpoint.address(endpoint).getAddress() : null;
    }

    private static boolean isUnicast(final ChannelUri uri) {
        final InetAddress address = address(uri);
        return uri.isUdp() && !ChannelUri.SPY_QUALIFIER.equals(uri.prefix())
            && address != null && !address.isMulticastAddress();
    }

    /** A response on one of these would reach another site from a trusted address. */
    private static boolean isReserved(final int stream) {
        return SessionMessages.areOn(stream) || stream == LOG_STREAM
            || STANDBY_STREAMS.contains(stream);
    }
}
