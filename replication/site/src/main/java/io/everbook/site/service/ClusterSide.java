package io.everbook.site.service;

import io.aeron.cluster.service.Cluster;
import io.everbook.site.state.RoleProbe;

import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * What a service uses of its cluster beside the log.
 *
 * @param committed makes what tells up to which position the log is committed; it may tell less than it is.
 * @param egress    makes what answers the connections.
 */
public record ClusterSide(
    Function<Cluster, LongSupplier> committed, Function<Cluster, EgressPublisher.Egress> egress) {
    /** Uses the real commit counter and client sessions. */
    public static ClusterSide of(final String ingressChannel, final String ingressEndpoint) {
        return new ClusterSide(cluster -> new RoleProbe(cluster.aeron().countersReader())::commitPosition,
            cluster -> new EgressStreams(cluster, ingressChannel, ingressEndpoint));
    }
}
