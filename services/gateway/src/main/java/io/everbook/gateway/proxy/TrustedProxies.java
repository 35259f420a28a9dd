package io.everbook.gateway.proxy;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.IpSyntax;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.regex.Matcher;

/** The proxies that may state a customer's address. Immutable. */
public final class TrustedProxies {
    private final List<Network> networks;

    private record Network(byte[] base, int hostBits) {
        boolean contains(final byte[] address) {
            return address.length == base.length
                && new BigInteger(1, base).xor(new BigInteger(1, address)).bitLength() <= hostBits;
        }
    }

    /** Takes IP addresses and networks in CIDR notation. */
    public TrustedProxies(final List<String> networks) {
        this.networks = networks.stream().map(TrustedProxies::network).toList();
    }

    private static Network network(final String text) {
        final String[] parts = text.split("/", 2);
        final InetAddress base = Addresses.parse(parts[0]);
        final int bits = base == null ? 0 : Byte.SIZE * base.getAddress().length;
        final int prefix = parts.length == 1 ? bits : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : 0;
        if (prefix < 1 || prefix > bits) {
            throw new EverbookException("gateway settings: proxy.trusted has '" + text + "'; expected an IP address or"
                + " a network with a prefix length above 0, such as 10.9.0.5 or 10.9.1.0/24");
        }
        return new Network(base.getAddress(), bits - prefix);
    }

    /** {@return whether no proxy is trusted} */
    public boolean isEmpty() {
        return networks.isEmpty();
    }

    /** {@return whether the address is that of a trusted proxy} */
    public boolean contains(final InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address.getAddress()));
    }

    /**
     * Returns the rightmost untrusted address in the X-Forwarded-For headers of a trusted proxy, or the leftmost if all
     * are trusted. Entries further left are the customer's own claims, and are not read. Returns null if an entry that
     * is read is not an address.
     */
    public InetAddress customer(final List<String> forwardedFor) {
        final String[] hops = String.join(",", forwardedFor).split(",", -1);
        for (int at = hops.length - 1; ; at--) {
            final String hop = hops[at].strip();
            final Matcher withPort = IpSyntax.ENDPOINT.matcher(hop);
            final InetAddress address = Addresses.parse(withPort.matches() ? withPort.group("host") : hop);
            if (at == 0 || address == null || !contains(address)) {
                return address;
            }
        }
    }
}
