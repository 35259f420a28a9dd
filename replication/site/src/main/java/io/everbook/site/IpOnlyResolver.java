package io.everbook.site;

import io.aeron.driver.NameResolverAgent;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * An Aeron name resolver that accepts only literal IP addresses. No channel, including a response channel that a client
 * names, can therefore make the media driver query DNS. Everbook's own drivers also accept the host names of sites, and
 * do not use it. Called by the driver's thread.
 */
public final class IpOnlyResolver implements NameResolverAgent {
    /**
     * Creates a resolver.
     */
    public IpOnlyResolver() {
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        if (!IpEndpoint.isAddress(name)) {
            return null;
        }
        try {
            return InetAddress.getByName(name);
        } catch (final UnknownHostException ex) {
            return null;
        }
    }
}
