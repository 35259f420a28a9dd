package io.everbook.cli.doctor;

import io.everbook.client.connection.Mtu;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Probes the ports of stopped sites, where another doctor process responds. It also responds on the local site's ports,
 * but only to the addresses of configured sites. Not thread-safe.
 */
final class Probes implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final int OF_MEMBERS = 0xFFFF;
    /** The payloads that fit common tunnels and links. */
    private static final List<Integer> LENGTHS = List.of(Mtu.SMALL, 1_248, 1_312, 1_344, 1_376, 1_408, 1_472, 4_096);

    private final List<DatagramChannel> channels = new ArrayList<>();
    private final List<Route> routes = new ArrayList<>();
    private final ByteBuffer packet = ByteBuffer.allocate(Mtu.MAX);
    private final Set<InetAddress> ofSites;
    private final Machine machine;
    private final int settings;
    private final int compared;
    private final int mtu;
    private long nextNs = System.nanoTime();

    /** One port probed with one packet length, and the measurements of its fastest response. */
    static final class Route {
        final SiteMember site;
        final String endpoint;
        final int length;
        long roundTripNs = Long.MAX_VALUE;
        long aheadNs;
        boolean isAgreed;

        Route(final SiteMember site, final String endpoint, final int length) {
            this.site = site;
            this.endpoint = endpoint;
            this.length = length;
        }

        boolean isOpen() {
            return roundTripNs < Long.MAX_VALUE;
        }
    }

    /** Throws if this host does not have the site's address. */
    Probes(final SiteConfig config, final Machine machine) throws IOException {
        this.machine = machine;
        mtu = Mtu.aligned(config.logMtu());
        settings = hash(config.agreement());
        compared = SiteList.newest(config, List.of()).number() == 0 ? -1 : ~OF_MEMBERS;
        ofSites = config.sites().stream().flatMap(Probes::endpoints).map(IpEndpoint::address)
            .map(InetSocketAddress::getAddress).collect(Collectors.toCollection(HashSet::new));
        open(new InetSocketAddress(IpEndpoint.address(config.self().consensus()).getAddress(), 0));
    }

    /** Hashes the member list into separate bits, because the files may differ in it after a replacement. */
    static int hash(final String agreement) {
        final Map<Boolean, String> parts = agreement.lines()
            .collect(Collectors.partitioningBy(line -> line.startsWith("cluster.member."), Collectors.joining("\n")));
        return fold(parts.get(false)) << Short.SIZE | fold(parts.get(true));
    }

    private static int fold(final String text) {
        return (text.hashCode() ^ text.hashCode() >>> Short.SIZE) & OF_MEMBERS;
    }

    static Stream<String> endpoints(final SiteMember site) {
        return Stream.of(site.ingress(), site.consensus(), site.log(), site.catchup(), site.archive(), site.inquiry());
    }

    /** Starts responding to probes at an address. */
    void open(final InetSocketAddress address) throws IOException {
        final DatagramChannel channel = DatagramChannel.open();
        try {
            channel.bind(address).configureBlocking(false);
            channels.add(channel);
        } catch (final IOException ex) {
            channel.close();
            throw ex;
        }
    }

    void aimAt(final SiteMember site) {
        endpoints(site).forEach(endpoint -> ofSites.add(IpEndpoint.address(endpoint).getAddress()));
        endpoints(site).forEach(endpoint -> routes.add(new Route(site, endpoint, Probe.LENGTH)));
        Stream.concat(Stream.of(mtu), LENGTHS.stream().filter(length -> length < mtu))
            .forEach(length -> routes.add(new Route(site, site.consensus(), length)));
    }

    List<Route> to(final SiteMember site) {
        return routes.stream().filter(route -> route.site.equals(site)).toList();
    }

    void poll() throws IOException {
        if (System.nanoTime() - nextNs >= 0) {
            nextNs = System.nanoTime() + INTERVAL_NS;
            for (int i = 0; i < routes.size(); i++) {
                send(channels.get(0), new Probe(false, i, System.nanoTime(), 0, 0).write(routes.get(i).length),
                    IpEndpoint.address(routes.get(i).endpoint));
            }
        }
        for (final DatagramChannel channel : channels) {
            receive(channel);
        }
    }

    private void receive(final DatagramChannel channel) throws IOException {
        for (int left = Math.max(routes.size(), Probe.LENGTH);
            left > 0 && channel.receive(packet.clear()) instanceof final InetSocketAddress from; left--) {
            final Probe probe = ofSites.contains(from.getAddress()) ? Probe.read(packet.flip()) : null;
            if (probe != null && !probe.isAnswer()) {
                send(channel, probe.answer(machine.wallNs(), settings).write(packet.limit()), from);
            } else if (probe != null && probe.route() >= 0 && probe.route() < routes.size()) {
                onAnswer(routes.get(probe.route()), probe);
            }
        }
    }

    private void onAnswer(final Route route, final Probe answer) {
        final long tookNs = System.nanoTime() - answer.sentNs();
        if (tookNs < route.roundTripNs) {
            route.roundTripNs = tookNs;
            route.aheadNs = answer.wallNs() + tookNs / 2 - machine.wallNs();
            route.isAgreed = ((answer.settings() ^ settings) & compared) == 0;
        }
    }

    /** Returns false if the packet cannot be sent, for example because of a missing route or a firewall. */
    private static boolean send(final DatagramChannel channel, final ByteBuffer bytes, final InetSocketAddress to) {
        try {
            return channel.send(bytes, to) > 0;
        } catch (final IOException ex) {
            return false;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(channels);
    }
}
