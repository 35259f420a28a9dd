package io.everbook.cli.doctor;

import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteRules;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tries the ports of sites that don't run, where a doctor answers in their place; and answers in the place of this
 * machine's site, to the addresses of sites alone.
 */
final class Probes implements AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final int OF_MEMBERS = 0xFFFF;

    private final List<DatagramChannel> channels = new ArrayList<>();
    private final List<Way> ways = new ArrayList<>();
    private final ByteBuffer packet = ByteBuffer.allocate(SiteRules.PACKET_LENGTH);
    private final Set<InetAddress> ofSites;
    private final Machine machine;
    private final int settings;
    private final int compared;
    private long nextNs = System.nanoTime();

    /** To one port, with packets of one length; it keeps what the quickest answer said. */
    static final class Way {
        final SiteMember site;
        final String endpoint;
        final int length;
        long roundTripNs = Long.MAX_VALUE;
        long aheadNs;
        boolean isAgreed;

        Way(final SiteMember site, final String endpoint, final int length) {
            this.site = site;
            this.endpoint = endpoint;
            this.length = length;
        }

        boolean isOpen() {
            return roundTripNs < Long.MAX_VALUE;
        }
    }

    /** Throws where the machine doesn't have the site's address. */
    Probes(final SiteConfig config, final Machine machine) throws IOException {
        this.machine = machine;
        settings = hash(config.agreement());
        compared = SiteList.newest(config, List.of()).number() == 0 ? -1 : ~OF_MEMBERS;
        ofSites = config.sites().stream().flatMap(Probes::endpoints).map(IpEndpoint::address)
            .map(InetSocketAddress::getAddress).collect(Collectors.toSet());
        open(new InetSocketAddress(IpEndpoint.address(config.self().consensus()).getAddress(), 0));
    }

    /** The members have their own bits: once sites were replaced, the files needn't name the same. */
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

    /** Answers there from now on. */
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
        endpoints(site).forEach(endpoint -> {
            ways.add(new Way(site, endpoint, Probe.LENGTH));
            ways.add(new Way(site, endpoint, SiteRules.PACKET_LENGTH));
        });
    }

    List<Way> to(final SiteMember site) {
        return ways.stream().filter(way -> way.site.equals(site)).toList();
    }

    void poll() throws IOException {
        if (System.nanoTime() - nextNs >= 0) {
            nextNs = System.nanoTime() + INTERVAL_NS;
            for (int i = 0; i < ways.size(); i++) {
                send(channels.get(0), new Probe(false, i, System.nanoTime(), 0, 0).write(ways.get(i).length),
                    IpEndpoint.address(ways.get(i).endpoint));
            }
        }
        for (final DatagramChannel channel : channels) {
            receive(channel);
        }
    }

    private void receive(final DatagramChannel channel) throws IOException {
        for (int left = Math.max(ways.size(), Probe.LENGTH);
            left > 0 && channel.receive(packet.clear()) instanceof final InetSocketAddress from; left--) {
            final Probe probe = ofSites.contains(from.getAddress()) ? Probe.read(packet.flip()) : null;
            if (probe != null && !probe.isAnswer()) {
                send(channel, probe.answer(machine.wallNs(), settings).write(packet.limit()), from);
            } else if (probe != null && probe.way() >= 0 && probe.way() < ways.size()) {
                onAnswer(ways.get(probe.way()), probe);
            }
        }
    }

    private void onAnswer(final Way way, final Probe answer) {
        final long tookNs = System.nanoTime() - answer.sentNs();
        if (tookNs < way.roundTripNs) {
            way.roundTripNs = tookNs;
            way.aheadNs = answer.wallNs() + tookNs / 2 - machine.wallNs();
            way.isAgreed = ((answer.settings() ^ settings) & compared) == 0;
        }
    }

    /** {@return false where no route leads there, or a firewall forbids it: the way stays shut} */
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
