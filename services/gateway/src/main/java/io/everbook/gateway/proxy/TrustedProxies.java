package io.everbook.gateway.proxy;

import io.everbook.api.EverbookException;
import io.netty.handler.codec.http.HttpHeaders;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** The proxies that may state a customer's address. Immutable. */
public final class TrustedProxies {
    private final List<Network> networks;
    private final ForwardingHeader header;
    private final int skippedEntries;

    private record Network(byte[] base, int hostBits) {
        boolean contains(final byte[] address) {
            return address.length == base.length
                && new BigInteger(1, base).xor(new BigInteger(1, address)).bitLength() <= hostBits;
        }
    }

    /** Takes IP addresses and networks in CIDR notation. */
    public TrustedProxies(final List<String> networks) {
        this(networks.stream().map(TrustedProxies::network).toList(), ForwardingHeader.X_FORWARDED_FOR, 0);
    }

    private TrustedProxies(final List<Network> networks, final ForwardingHeader header, final int skippedEntries) {
        this.networks = networks;
        this.header = header;
        this.skippedEntries = skippedEntries;
    }

    /** {@return the same proxies, which write this header and add that many entries after the customer's} */
    public TrustedProxies writing(final ForwardingHeader written, final int ownEntries) {
        return new TrustedProxies(networks, written, ownEntries);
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

    public boolean contains(final InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address.getAddress()));
    }

    /** {@return whether a request has either header} A proxy's own requests, such as health checks, have neither. */
    public static boolean isForwarded(final HttpHeaders headers) {
        return Stream.of(ForwardingHeader.values()).anyMatch(each -> headers.contains(each.text()));
    }

    /**
     * Returns the rightmost untrusted address before the skipped entries, or the leftmost if all are trusted. Entries
     * further left and the other header are the customer's own claims, and are not read. Returns null if the entry is
     * missing or is not an address.
     */
    public InetAddress customer(final HttpHeaders headers) {
        final List<String> hops = ForwardingHeader.splitFromRight(String.join(",", headers.getAll(header.text())), ',');
        for (int at = skippedEntries; at < hops.size(); at++) {
            final InetAddress address = header.address(hops.get(at));
            if (at == hops.size() - 1 || address == null || !contains(address)) {
                return address;
            }
        }
        return null;
    }

    /** {@return the error message for a request in which no customer is found} */
    public String fault() {
        return "The proxy's entry in " + header.text() + " must be an IP address. Check the gateway's proxy.header and"
            + " proxy.skipEntries.";
    }
}
