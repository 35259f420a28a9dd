package io.everbook.site.aeron.driver;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.everbook.site.IpEndpoint;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * A send endpoint whose streams follow their host names. Aeron resolves a name again only while nobody responds at its
 * old address, so a stream would stay with another site that has taken that address. This endpoint asks the
 * {@link HostNameResolver}, which never blocks, once a second. Used by the sender's thread.
 */
class ResolvingSender extends SendChannelEndpoint {
    /** The address in use for each destination that has a host name. */
    private final Map<String, InetSocketAddress> named = new HashMap<>();

    ResolvingSender(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        if (!channel.isMulticast() && connectAddress != null) {
            follow(channel.channelUri(), connectAddress);
        }
    }

    @Override
    public void addDestination(final ChannelUri destination, final InetSocketAddress address, final long registration) {
        super.addDestination(destination, address, registration);
        follow(destination, address);
    }

    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductor) {
        if (!named.isEmpty()) {
            named.forEach((endpoint, address) -> conductor.reResolveEndpoint(endpoint, this, address));
        }
    }

    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        super.resolutionChange(endpoint, address);
        named.replace(endpoint, address);
    }

    private void follow(final ChannelUri channel, final InetSocketAddress address) {
        final String endpoint = channel.get(CommonContext.ENDPOINT_PARAM_NAME);
        if (endpoint != null && !IpEndpoint.isEndpoint(endpoint)) {
            named.put(endpoint, address);
        }
    }
}
