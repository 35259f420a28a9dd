package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.engine.access.KeyCommandParser;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/**
 * Tells whether somebody is in one of the networks that a key names.
 */
public final class Networks {
    private Networks() {
    }

    /** Of address:port; empty where that is no such thing, as over shared memory. */
    static String address(final String endpoint) {
        return endpoint.substring(0, Math.max(0, endpoint.lastIndexOf(':'))).replaceAll("[\\[\\]]", "");
    }

    /** No networks hold everybody; a name is in none, and is never looked up. */
    public static boolean hold(final String networks, final String endpoint) {
        final String address = address(endpoint);
        return networks.isEmpty() || address.matches("[^,/]+") && KeyCommandParser.areNetworks(address)
            && Stream.of(networks.split(",")).anyMatch(network -> holds(network.split("/"), bytes(address)));
    }

    private static boolean holds(final String[] network, final byte[] address) {
        final byte[] base = bytes(network[0]);
        final int free = network.length == 1 ? 0 : Byte.SIZE * base.length - Integer.parseInt(network[1]);
        return base.length == address.length
            && new BigInteger(1, base).xor(new BigInteger(1, address)).bitLength() <= free;
    }

    private static byte[] bytes(final String address) {
        try {
            return InetAddress.getByName(address).getAddress();
        } catch (final UnknownHostException ex) {
            throw new EverbookException("'" + address + "' is not a valid IP address", ex);
        }
    }
}
