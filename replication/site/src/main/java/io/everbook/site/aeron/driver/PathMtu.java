package io.everbook.site.aeron.driver;

import io.everbook.client.connection.Mtu;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares an MTU setting with what a path carries, in the words that both a site and {@code doctor} use.
 *
 * @param longest the longest UDP payload that the path is known to carry, in bytes.
 */
public record PathMtu(String key, int mtu, String path, int longest) {
    private static final int IPV4_HEADERS = 28;
    private static final int IPV6_HEADERS = 48;

    /** Describes the probed path to another site. */
    public static PathMtu to(final SiteConfig config, final SiteMember peer, final int longest) {
        return new PathMtu("site.logMtu", config.logMtu(), "the path to " + peer.name(), longest);
    }

    /** Describes the site's own interfaces. A probe does not find their limit, because the kernel fragments it. */
    public static List<PathMtu> ofInterfaces(final SiteConfig config) throws IOException {
        final List<PathMtu> paths = new ArrayList<>();
        ofInterface("site.logMtu", config.logMtu(), config.self().consensus()).ifPresent(paths::add);
        ofInterface("site.clientMtu", config.clientMtu(), config.self().ingress()).ifPresent(paths::add);
        return paths;
    }

    private static Optional<PathMtu> ofInterface(final String key, final int mtu, final String endpoint)
        throws IOException {
        final NetworkInterface device = NetworkInterface.getByInetAddress(address(endpoint));
        return device == null || device.getMTU() <= 0 ? Optional.empty() : Optional.of(
            new PathMtu(key, mtu, "the interface " + device.getName(), device.getMTU() - headers(endpoint)));
    }

    /** The bytes that UDP and IP add to a payload that is sent from an endpoint. */
    public static int headers(final String endpoint) {
        return address(endpoint) instanceof Inet6Address ? IPV6_HEADERS : IPV4_HEADERS;
    }

    static InetAddress address(final String endpoint) {
        return IpEndpoint.address(endpoint).getAddress();
    }

    /** Whether the path carries the setting. */
    public boolean fits() {
        return longest >= Mtu.aligned(mtu);
    }

    /** The result, with the setting and its value. */
    public String finding() {
        return key + "=" + mtu + (fits() ? " fits " + path : " is too large for " + path + ", which carries "
            + (longest < Mtu.SMALL ? "less than " + Mtu.SMALL : Mtu.aligned(longest)) + " bytes");
    }

    /** What to do if the setting does not fit. */
    public String fix() {
        return (longest < Mtu.SMALL ? "" : "set " + key + "=" + Math.max(Mtu.MIN, Mtu.aligned(longest)) + ", or ")
            + "raise the MTU of the network (ip link set INTERFACE mtu BYTES)";
    }
}
