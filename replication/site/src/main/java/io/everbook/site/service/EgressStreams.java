package io.everbook.site.service;

import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.AeronException.Category;
import io.aeron.exceptions.RegistrationException;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.RoleProbe;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongPredicate;

/**
 * The leader's response streams to clients, each opened on first use. Aeron's service container would open one for
 * every connection, including dead ones, before a new leader could continue. While the site follows, the
 * {@link Preconnector} opens them in advance. Used by the service's thread.
 */
public final class EgressStreams implements EgressPublisher.Egress {
    private final Long2ObjectHashMap<Publication> streams = new Long2ObjectHashMap<>();
    private final LongHashSet refused = new LongHashSet();
    private final UnsafeBuffer header = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
    private final SessionMessageHeaderEncoder message =
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(header, 0, new MessageHeaderEncoder());
    private final Cluster cluster;
    private final Preconnector preconnector;

    /** Creates the egress to the cluster's client sessions. */
    public EgressStreams(
        final Cluster cluster, final String ingressChannel, final String ingressEndpoint, final ClientReach clients) {
        this.cluster = cluster;
        final RoleProbe probe = new RoleProbe(cluster.aeron().countersReader());
        preconnector =
            new Preconnector(cluster, probe::isSettled, probe::isJoining, ingressChannel, ingressEndpoint, clients);
    }

    @Override
    public void preconnect(final long nowNs, final LongPredicate isGateway) {
        preconnector.poll(nowNs, isGateway);
    }

    @Override
    public long offer(final long connection, final DirectBuffer buffer, final int offset, final int length) {
        final Publication open = streams.get(connection);
        final Publication stream = open == null ? open(connection) : open;
        if (stream == null) {
            return Publication.NOT_CONNECTED;
        }
        message.clusterSessionId(connection).timestamp(cluster.time());
        return stream.offer(header, 0, header.capacity(), buffer, offset, length, null);
    }

    private Publication open(final long connection) {
        final ClientSession session = cluster.getClientSession(connection);
        if (session == null || session.isClosing() || refused.contains(connection)) {
            return null;
        }
        try {
            final Publication laid = preconnector.take(connection);
            final Publication stream = laid != null ? laid
                : cluster.aeron().addPublication(session.responseChannel(), session.responseStreamId());
            streams.put(connection, stream);
            return stream;
        } catch (final RegistrationException ex) {
            refused.add(connection);
            cluster.context().errorHandler().onError(new ClusterException(
                "cannot send responses to connection " + connection + ": " + ex.getMessage(), Category.WARN));
            return null;
        }
    }

    @Override
    public void close(final long connection) {
        refused.remove(connection);
        preconnector.close(connection);
        final Publication stream = streams.remove(connection);
        if (stream != null) {
            stream.close();
        }
    }

    @Override
    public void closeAll() {
        refused.clear();
        streams.values().forEach(Publication::close);
        streams.clear();
    }
}
