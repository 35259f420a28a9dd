package io.everbook.site.service;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.service.ClientSession;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.engine.Genesis;
import io.everbook.site.IpEndpoint;
import io.everbook.site.access.Principal;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.ClientStream;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the connections on which a member measures its {@link ClientReach}. The choice depends only on the open
 * connections, so all members make the same one.
 *
 * <p>It takes the hosts that have been connected for the longest and for the shortest time. Of each host it takes the
 * oldest connection, which stays while others come and go, and the newest, which replaces that of a crashed process.
 * Used by the service's thread.
 */
final class ClientSample {
    static final int MOST_HOSTS = 16;

    /** A metric has at most 18 digits. */
    private static final int BITS = 59;

    private final Long2ObjectHashMap<Connection> parsed = new Long2ObjectHashMap<>();

    /** The endpoint is null if the response channel has no address. */
    private record Connection(long id, InetSocketAddress endpoint, int stream, String alias, Principal principal) {
        static Connection of(final ClientSession session) {
            final ChannelUri channel = ChannelUri.parse(session.responseChannel());
            final String endpoint = channel.get(CommonContext.ENDPOINT_PARAM_NAME, "");
            final String alias = channel.get(CommonContext.ALIAS_PARAM_NAME, "");
            return new Connection(session.id(), IpEndpoint.isEndpoint(endpoint) ? IpEndpoint.address(endpoint) : null,
                session.responseStreamId(), ConnectionToken.isAlias(alias) ? alias : "",
                Principal.decode(session.encodedPrincipal()));
        }

        /**
         * Only the clients that derive the stream id from their token are known to follow invitations. An application
         * that runs in a site does not follow them.
         */
        ClientStream sampled(final boolean isAtMember, final long bit) {
            return new ClientStream(id, endpoint, stream, alias,
                !isAtMember && !alias.isEmpty() && stream == ConnectionToken.streamOf(alias), bit);
        }
    }

    /** Returns the sample of the open connections, which the cluster lists in the order of their ids. */
    List<ClientStream> of(final Collection<ClientSession> sessions) {
        final Map<InetAddress, Connection> oldest = new LinkedHashMap<>();
        final Map<InetAddress, Connection> newest = new HashMap<>();
        final Set<InetAddress> members = new HashSet<>();
        for (final ClientSession session : sessions) {
            final Connection connection = parsed.computeIfAbsent(session.id(), id -> Connection.of(session));
            if (connection.endpoint() != null && connection.principal().participant() != Genesis.SITES) {
                oldest.putIfAbsent(connection.endpoint().getAddress(), connection);
                newest.put(connection.endpoint().getAddress(), connection);
            } else if (connection.endpoint() != null && !connection.principal().hosted().isEmpty()) {
                members.add(connection.endpoint().getAddress());
            }
        }
        final List<ClientStream> sample = new ArrayList<>();
        long taken = 0;
        for (final InetAddress host : bothEnds(oldest.keySet())) {
            final long bit = bit(host, taken);
            taken |= bit;
            sample.add(oldest.get(host).sampled(members.contains(host), bit));
            if (newest.get(host) != oldest.get(host)) {
                sample.add(newest.get(host).sampled(members.contains(host), bit));
            }
        }
        return sample;
    }

    /** Forgets a closed connection. */
    void close(final long connection) {
        parsed.remove(connection);
    }

    private static List<InetAddress> bothEnds(final Collection<InetAddress> all) {
        final List<InetAddress> hosts = new ArrayList<>(all);
        if (hosts.size() > MOST_HOSTS) {
            hosts.subList(MOST_HOSTS / 2, hosts.size() - MOST_HOSTS / 2).clear();
        }
        return hosts;
    }

    /** The bit follows from the address, so that it stays when other hosts come and go, unless one has the same. */
    private static long bit(final InetAddress host, final long taken) {
        int index = Math.floorMod(Hashing.hash(host.hashCode()), BITS);
        while ((taken & 1L << index) != 0) {
            index = (index + 1) % BITS;
        }
        return 1L << index;
    }
}
