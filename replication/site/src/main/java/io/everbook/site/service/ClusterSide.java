package io.everbook.site.service;

import io.aeron.cluster.service.Cluster;
import io.everbook.site.state.ClientReach;
import io.everbook.site.state.RoleProbe;

import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The facilities of the cluster that the service uses in addition to the log.
 *
 * @param committed creates the supplier of the commit position, which may lag.
 * @param egress creates the egress to client connections.
 */
public record ClusterSide(
    Function<Cluster, LongSupplier> committed, Function<Cluster, EgressPublisher.Egress> egress) {
    /** Uses the real commit counter and client sessions. */
    public static ClusterSide of(final String ingressChannel, final String ingressEndpoint, final ClientReach clients) {
        return new ClusterSide(cluster -> new RoleProbe(cluster.aeron().countersReader())::commitPosition,
            cluster -> new EgressStreams(cluster, ingressChannel, ingressEndpoint, clients));
    }
}
