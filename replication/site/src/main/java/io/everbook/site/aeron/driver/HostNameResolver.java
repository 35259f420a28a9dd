package io.everbook.site.aeron.driver;

import io.aeron.driver.NameResolverAgent;
import io.everbook.client.connection.HostNames;

import java.net.InetAddress;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a media driver the last known address of a host, and never waits for DNS. A {@link ResolvingSender} asks
 * again every second. A request cannot cause a lookup, because its response channel must be a literal address. Called
 * by the driver's thread.
 */
public final class HostNameResolver implements NameResolverAgent {
    private final Map<String, InetAddress> own;

    /** Creates a resolver for a driver that binds only to literal addresses. */
    public HostNameResolver() {
        this(Stream.empty());
    }

    /** Creates a resolver for which this machine's own hosts keep their present addresses, to which it binds. */
    public HostNameResolver(final Stream<String> ownHosts) {
        own = ownHosts.distinct().collect(Collectors.toMap(Function.identity(),
            host -> HostNames.SYSTEM.address(HostNames.SYSTEM.require(host))));
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        return own.containsKey(name) ? own.get(name) : HostNames.SYSTEM.address(name);
    }
}
