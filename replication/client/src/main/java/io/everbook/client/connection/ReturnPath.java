package io.everbook.client.connection;

import java.util.List;

/**
 * Lets responses reach a requester behind NAT, whichever media driver it uses.
 *
 * <p>A request names the requester's own address, which a site cannot reach through NAT. The process's {@link Relay}
 * therefore announces this path's token to each site once a second, which also keeps the NAT's mapping alive. A site
 * that sees a translated announcement sends the streams whose channel has the token's alias back along it, from the
 * port that received it, and the relay passes them to the media driver. Without NAT, responses go directly to the
 * driver. Used by one thread, and read by the relay's.
 */
public final class ReturnPath implements AutoCloseable {
    private final ConnectionToken token;
    private final String host;
    private volatile List<String> endpoints = List.of();

    /** Creates a path to an address or name of this machine, and throws if the name cannot be resolved. */
    public ReturnPath(final String host) {
        this(host, new ConnectionToken());
    }

    /** Creates the path of a cluster connection. */
    public ReturnPath(final String host, final ConnectionToken token) {
        this.host = HostNames.SYSTEM.require(host);
        this.token = token;
    }

    /** Sets the ports that respond along this path: the sites' inquiry ports, or the readers' request port. */
    public ReturnPath from(final List<String> ports) {
        if (!ports.equals(endpoints)) {
            endpoints = List.copyOf(ports);
            Relay.add(this);
        }
        return this;
    }

    /** {@return the channel on which to subscribe to responses} */
    public String channel() {
        return "aeron:udp?endpoint=" + host + ":0|alias=" + token.alias();
    }

    public ConnectionToken token() {
        return token;
    }

    String host() {
        return host;
    }

    List<String> endpoints() {
        return endpoints;
    }

    @Override
    public void close() {
        endpoints = List.of();
        Relay.remove(this);
    }
}
