package io.everbook.cli.tunnel;

import io.everbook.api.internal.IpSyntax;

/**
 * A host in the tunnel.
 *
 * @param name the name of the site or client.
 * @param address its address inside the tunnel.
 * @param endpoint its public address and port, or null for a client, which only connects outwards.
 * @param publicKey its WireGuard public key.
 */
record TunnelHost(String name, String address, String endpoint, String publicKey) {
    boolean isSite() {
        return endpoint != null;
    }

    /** Whether the endpoint is a host name instead of an IP address. */
    boolean hasName() {
        return isSite() && IpSyntax.isName(address(endpoint));
    }

    /** Returns the address as a single-host network in CIDR notation. */
    String network() {
        return address + (address.contains(":") ? "/128" : "/32");
    }

    int port() {
        return port(endpoint);
    }

    static int port(final String endpoint) {
        return Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    }

    /** The address of an endpoint, without the brackets of IPv6. */
    static String address(final String endpoint) {
        return endpoint.substring(0, endpoint.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
    }
}
