package io.everbook.site.state;

import io.everbook.site.PeerStatus;
import io.everbook.site.TimerProfile;
import io.everbook.site.metrics.StatusMetrics;

import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Records which of the sampled client hosts this member reaches.
 *
 * <p>A connection uses two sockets of a member: the ingress port and the socket of its response stream. The member's
 * media driver sends a round-trip measurement from each about every 100 ms, and the client's driver echoes it, whatever
 * the application does. A host is reached while both echoes of one of its connections are recent.
 *
 * <p>A client that searches for the leader has no connection. For it, the member notes when it last responded to a
 * logon, which also takes both paths. Only hosts that have been in the sample count, so a stranger has no effect.
 *
 * <p>The service's thread sets the sample, the media driver records the echoes, and any thread may read.
 */
public final class ClientReach {
    /** For how long after its arrival an echo counts. It tolerates the loss of two measurements in a row. */
    public static final long WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(350);
    /** The age at which a connection has its streams to every member that it can reach. */
    public static final long SETTLED_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Metric: the milliseconds since any client was last reached, or -1. Members of earlier releases decide by it. */
    private static final String AGE_MS = "clientHeardMsAgo";

    /** A little below the interval of an idle stream's heartbeats, each of which then causes a measurement. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(80);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int MOST_KNOWN_HOSTS = 4_096;

    private final Set<InetAddress> known = ConcurrentHashMap.newKeySet();
    private volatile List<Link> links = List.of();
    /** When this member last accepted, refused or redirected a logon, or 0. */
    private volatile long logonNs;

    /** The measurements on one socket. */
    public static final class Path {
        private final long token = RANDOM.nextLong();
        private long sentNs;
        private volatile long echoedNs;
        private volatile boolean hasEchoed;

        Path(final long nowNs) {
            sentNs = nowNs - INTERVAL_NS;
        }

        /** {@return the value that a measurement carries in place of its time, and that only its receiver learns} */
        public long token() {
            return token;
        }

        /** {@return whether the next measurement should be sent} */
        public boolean isDue(final long nowNs) {
            return nowNs - sentNs >= INTERVAL_NS;
        }

        /** Notes a measurement. One thread sends all measurements of a path. */
        public void onSent(final long nowNs) {
            sentNs = nowNs;
        }

        /** Notes an echo if it belongs to this path, and returns whether it does. */
        public boolean onEcho(final long echoed, final long nowNs) {
            if (echoed == token) {
                echoedNs = nowNs;
                hasEchoed = true;
            }
            return echoed == token;
        }

        boolean isOpen(final long nowNs) {
            return ageNs(nowNs) <= WINDOW_NS;
        }

        private long ageNs(final long nowNs) {
            return hasEchoed ? Math.max(0, nowNs - echoedNs) : Long.MAX_VALUE;
        }
    }

    /**
     * One sampled connection.
     *
     * @param client its response stream.
     * @param ingress the measurements from the ingress port.
     * @param egress the measurements on the response stream.
     * @param sinceNs when it entered the sample.
     */
    public record Link(ClientStream client, Path ingress, Path egress, long sinceNs) {
        private long ageNs(final long nowNs) {
            return Math.max(ingress.ageNs(nowNs), egress.ageNs(nowNs));
        }
    }

    /** Registers the metrics, which are computed when they are read. */
    public ClientReach(final StatusMetrics metrics) {
        metrics.add(PeerStatus.CLIENTS_REACHED, () -> reached(System.nanoTime()));
        metrics.add(PeerStatus.CLIENTS_SAMPLED, () -> sampled(System.nanoTime()));
        metrics.add(PeerStatus.LOGON_AGE_MS,
            () -> logonNs == 0 ? -1 : TimerProfile.millis(System.nanoTime() - logonNs));
        metrics.add(AGE_MS, () -> ageMs(System.nanoTime()));
    }

    /** Replaces the sample. A connection that stays in it keeps its measurements. */
    public void sample(final List<ClientStream> clients, final long nowNs) {
        links = clients.stream().map(client -> {
            final Link old = find(client.connection());
            return old == null ? new Link(client, new Path(nowNs), new Path(nowNs), nowNs)
                : new Link(client, old.ingress(), old.egress(), old.sinceNs());
        }).toList();
        if (known.size() > MOST_KNOWN_HOSTS) {
            known.clear();
        }
        clients.forEach(client -> known.add(client.endpoint().getAddress()));
    }

    /** Notes that the response to a logon is being sent to a host. */
    public void onLogonResponse(final InetAddress host, final long nowNs) {
        if (known.contains(host)) {
            logonNs = nowNs;
        }
    }

    /** {@return the sample, which is a new list after each change} */
    public List<Link> links() {
        return links;
    }

    /** {@return whether a connection is in the sample} */
    public boolean isSampled(final long connection) {
        return find(connection) != null;
    }

    /** {@return whether a sampled connection echoes on its response stream, but not to the ingress port} */
    public boolean lacksIngress(final long connection, final long nowNs) {
        final Link link = find(connection);
        return link != null && link.egress().isOpen(nowNs) && link.ingress().ageNs(nowNs) > SETTLED_NS;
    }

    /** {@return the bits of the hosts that are reached} */
    public long reached(final long nowNs) {
        return hosts(link -> link.ingress().isOpen(nowNs) && link.egress().isOpen(nowNs));
    }

    /** {@return the bits of the hosts that have been in the sample for long enough to compare the members} */
    public long sampled(final long nowNs) {
        return hosts(link -> nowNs - link.sinceNs() >= SETTLED_NS);
    }

    /** {@return the addresses of the sampled hosts that have these bits} */
    public List<String> addresses(final long bits) {
        return links.stream().map(Link::client).filter(client -> (client.hostBit() & bits) != 0)
            .map(client -> client.endpoint().getAddress().getHostAddress()).distinct().toList();
    }

    private long ageMs(final long nowNs) {
        final long ageNs = links.stream().mapToLong(link -> link.ageNs(nowNs)).min().orElse(Long.MAX_VALUE);
        return ageNs == Long.MAX_VALUE ? -1 : TimerProfile.millis(ageNs);
    }

    private long hosts(final Predicate<Link> isWanted) {
        long bits = 0;
        for (final Link link : links) {
            bits |= isWanted.test(link) ? link.client().hostBit() : 0;
        }
        return bits;
    }

    private Link find(final long connection) {
        final List<Link> all = links;
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).client().connection() == connection) {
                return all.get(i);
            }
        }
        return null;
    }
}
