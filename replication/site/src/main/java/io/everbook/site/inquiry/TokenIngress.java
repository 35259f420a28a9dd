package io.everbook.site.inquiry;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.everbook.client.connection.ConnectionToken;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends on a connection of Aeron Cluster's own client with a {@link ConnectionToken} in each frame, which that client
 * cannot do. Used by one thread.
 */
final class TokenIngress {
    private final ConnectionToken token = new ConnectionToken();
    private final UnsafeBuffer head = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionMessageHeaderEncoder message = new SessionMessageHeaderEncoder();
    private final SessionKeepAliveEncoder keepAlive = new SessionKeepAliveEncoder();

    ConnectionToken token() {
        return token;
    }

    boolean offer(final AeronCluster cluster, final DirectBuffer body, final int offset, final int length) {
        message.wrapAndApplyHeader(head, 0, header)
            .leadershipTermId(cluster.leadershipTermId()).clusterSessionId(cluster.clusterSessionId());
        return send(cluster, message.limit(), body, offset, length);
    }

    void keepAlive(final AeronCluster cluster) {
        keepAlive.wrapAndApplyHeader(head, 0, header)
            .leadershipTermId(cluster.leadershipTermId()).clusterSessionId(cluster.clusterSessionId());
        send(cluster, keepAlive.limit(), head, 0, 0);
    }

    private boolean send(
        final AeronCluster cluster, final int headLength, final DirectBuffer body, final int offset, final int length) {
        final long result = cluster.ingressPublication().offer(head, 0, headLength, body, offset, length, token);
        cluster.trackIngressPublicationResult(result);
        return result > 0;
    }
}
