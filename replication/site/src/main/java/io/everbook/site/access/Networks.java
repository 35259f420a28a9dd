package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.engine.access.KeyCommandParser;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/** Checks an address against the networks from which a key is accepted. Stateless. */
public final class Networks {
    private Networks() {
    }

    /** Returns the address in address:port, or an empty string if there is none, as with IPC. */
    static String address(final String endpoint) {
        return endpoint.substring(0, Math.max(0, endpoint.lastIndexOf(':'))).replaceAll("[\\[\\]]", "");
    }

    /** An empty list matches every address. A host name matches no network and is never resolved. */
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
