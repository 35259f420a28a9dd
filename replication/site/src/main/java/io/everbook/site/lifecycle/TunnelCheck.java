package io.everbook.site.lifecycle;

import io.everbook.api.EverbookException;
import io.everbook.client.connection.HostNames;
import io.everbook.journal.Platform;
import io.everbook.logging.Log;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteReporter;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;

/** Checks that the other sites are reached through a tunnel, because sites do not encrypt their traffic themselves. */
public final class TunnelCheck {
    private static final Path INTERFACES = Platform.sys("class/net");
    /** ARPHRD_NONE, as the interfaces of IPsec have it. */
    private static final String NO_LINK_LAYER = "65534";

    private final Path interfaces;
    private final Routes routes;

    /** Creates a check of this machine's network interfaces. */
    public TunnelCheck() {
        this(INTERFACES, TunnelCheck::interfaceTo);
    }

    TunnelCheck(final Path interfaces, final Routes routes) {
        this.interfaces = interfaces;
        this.routes = routes;
    }

    /**
     * Logs the result in one line, or nothing if the sites use loopback.
     *
     * @param warnings receives the warning if there is no tunnel.
     * @throws EverbookException if this machine does not have the site's address.
     */
    public void run(final SiteConfig config, final SiteReporter reporter, final Log warnings) {
        HostNames.SYSTEM.await(config.sites().stream().flatMap(SiteMember::endpoints));
        config.self().endpoints().forEach(HostNames.SYSTEM::require);
        final InetSocketAddress own = address(config.self());
        if (own.getAddress().isLoopbackAddress()) {
            return;
        }
        requireOwn(config, own.getAddress());
        final String trouble = trouble(config);
        if (trouble != null) {
            warnings.warn(trouble);
            return;
        }
        final TreeSet<String> tunnels = new TreeSet<>();
        Roster.of(config).others().forEach(peer -> tunnels.add(String.valueOf(routes.interfaceTo(address(peer)))));
        if (!tunnels.isEmpty()) {
            reporter.log("role=STARTING reaches the other sites through the tunnel " + String.join(", ", tunnels));
        }
    }

    /** Null where tunnels lead to all peers, or the site is on loopback. */
    public String trouble(final SiteConfig config) {
        if (address(config.self()).getAddress().isLoopbackAddress()) {
            return null;
        }
        for (final SiteMember peer : Roster.of(config).others()) {
            if (address(peer).getAddress().equals(HostNames.UNKNOWN)) {
                return "the route to " + peer.name() + " was not checked, because " + peer.consensus()
                    + " cannot be resolved";
            }
            final String name = routes.interfaceTo(address(peer));
            if (name == null || !isTunnel(name)) {
                return wrong(peer, name);
            }
        }
        return null;
    }

    private static String wrong(final SiteMember peer, final String name) {
        return name == null
            ? "there is no route to " + peer.name() + " at " + peer.consensus() + "; check that the tunnel is up"
            : peer.name() + " is reached through " + name + ", which is not a tunnel: unless IPsec encrypts the link,"
                + " an attacker on the network path can read and modify the traffic between sites";
    }

    private boolean isTunnel(final String name) {
        final Path directory = interfaces.resolve(name);
        return Platform.lines(directory.resolve("uevent")).contains("DEVTYPE=wireguard")
            || Files.exists(directory.resolve("tun_flags"))
            || Platform.lines(directory.resolve("type")).contains(NO_LINK_LAYER);
    }

    /** The media driver's own error would name neither the address nor the cause. */
    private static void requireOwn(final SiteConfig config, final InetAddress own) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(new InetSocketAddress(own, 0));
        } catch (final BindException ex) {
            throw new EverbookException("this machine does not have the address " + own.getHostAddress()
                + " that cluster.members assigns to " + config.name() + "; if it is a tunnel address, start the tunnel"
                + " first", ex);
        } catch (final IOException ex) {
            throw new EverbookException("cannot open a socket: " + ex, ex);
        }
    }

    /** The kernel chooses the route when a socket is connected; nothing is sent. */
    private static String interfaceTo(final InetSocketAddress peer) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.connect(peer);
            return NetworkInterface.getByInetAddress(((InetSocketAddress) channel.getLocalAddress()).getAddress())
                .getName();
        } catch (final IOException ex) {
            return null;
        }
    }

    private static InetSocketAddress address(final SiteMember member) {
        return IpEndpoint.address(member.consensus());
    }

    /** How this machine reaches others. */
    @FunctionalInterface
    interface Routes {
        /** {@return the name of the interface by which packets leave for a peer; null if none do} */
        String interfaceTo(InetSocketAddress peer);
    }
}
