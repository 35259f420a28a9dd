package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionCloseRequestEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.everbook.client.connection.ConnectionToken;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Sends one connection's messages to its leader in Aeron Cluster's protocol, without ever blocking on the media driver.
 * It also keeps a stream open to each follower that has invited the client, so that the stream exists when that
 * follower is elected. It is used only by the client's thread.
 */
final class Ingress implements AutoCloseable {
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer message = headerOf(SessionMessageHeaderEncoder.BLOCK_LENGTH);
    private final UnsafeBuffer keepAlive = headerOf(SessionKeepAliveEncoder.BLOCK_LENGTH);
    private final UnsafeBuffer closeRequest = headerOf(SessionCloseRequestEncoder.BLOCK_LENGTH);
    private final List<Invitation> invitations = new ArrayList<>();
    private final Aeron aeron;
    private final ConnectionToken token;
    private final long connection;
    private final String channel;
    private final int stream;
    private IngressStream current;
    private boolean isUsedUp;

    /** The stream to a follower, which listens for as long as it keeps open the stream that brought the invitation. */
    private record Invitation(String endpoint, IngressStream stream, Image source) {
        boolean isWithdrawn() {
            return source.isClosed() || source.isEndOfStream();
        }
    }

    /** Takes over the publication to the first leader. */
    Ingress(final AeronCluster cluster, final ConnectionToken token) {
        this.token = token;
        aeron = cluster.context().aeron();
        connection = cluster.clusterSessionId();
        channel = cluster.context().ingressChannel();
        stream = cluster.context().ingressStreamId();
        current = new IngressStream(aeron, cluster.ingressPublication());
        encodeHeaders(cluster.leadershipTermId());
    }

    private static UnsafeBuffer headerOf(final int blockLength) {
        return new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength]);
    }

    /** Opens the stream to a follower, in place of an earlier one. */
    void onInvited(final String endpoint, final Image source) {
        CloseHelper.close(takeInvited(endpoint));
        invitations.add(new Invitation(endpoint, new IngressStream(aeron, channel, endpoint, stream), source));
    }

    void turnTo(final String endpoint, final long term) {
        forgetWithdrawn();
        drop();
        encodeHeaders(term);
        current = takeInvited(endpoint);
        poll();
        if (!isConnected()) {
            // A site ignores a stream that it has once timed out.
            drop();
            current = new IngressStream(aeron, channel, endpoint, stream);
        }
    }

    private IngressStream takeInvited(final String endpoint) {
        for (int i = 0; i < invitations.size(); i++) {
            if (invitations.get(i).endpoint().equals(endpoint)) {
                return invitations.remove(i).stream();
            }
        }
        return null;
    }

    private void encodeHeaders(final long term) {
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(message, 0, header)
            .leadershipTermId(term).clusterSessionId(connection);
        new SessionKeepAliveEncoder().wrapAndApplyHeader(keepAlive, 0, header)
            .leadershipTermId(term).clusterSessionId(connection);
        new SessionCloseRequestEncoder().wrapAndApplyHeader(closeRequest, 0, header)
            .leadershipTermId(term).clusterSessionId(connection);
    }

    void poll() {
        forgetWithdrawn();
        if (null != current) {
            current.poll();
        }
    }

    private void forgetWithdrawn() {
        for (int i = invitations.size() - 1; i >= 0; i--) {
            if (invitations.get(i).isWithdrawn()) {
                invitations.remove(i).stream().close();
            }
        }
    }

    /** Returns whether a publication to a leader exists or is being created. */
    boolean isOpen() {
        return null != current;
    }

    boolean isConnected() {
        return null != current && null != current.connected();
    }

    /** Whether the publication has reached its last position. */
    boolean isUsedUp() {
        return isUsedUp;
    }

    long offer(final DirectBuffer buffer, final int offset, final int length) {
        return offer(message, buffer, offset, length);
    }

    void keepAlive() {
        offer(keepAlive, keepAlive, 0, 0);
    }

    /** Asks the leader to close the connection, which would otherwise time out. */
    void requestClose() {
        offer(closeRequest, closeRequest, 0, 0);
    }

    private long offer(final DirectBuffer head, final DirectBuffer body, final int offset, final int length) {
        final Publication publication = null != current ? current.connected() : null;
        if (null == publication) {
            return Publication.NOT_CONNECTED;
        }
        long result = publication.offer(head, 0, head.capacity(), body, offset, length, token);
        if (Publication.ADMIN_ACTION == result) {
            result = publication.offer(head, 0, head.capacity(), body, offset, length, token);
        }
        isUsedUp |= Publication.MAX_POSITION_EXCEEDED == result;
        return result;
    }

    /** Closes the publication to a leader that has been lost. */
    void drop() {
        CloseHelper.close(current);
        current = null;
    }

    @Override
    public void close() {
        drop();
        invitations.forEach(invitation -> invitation.stream().close());
        invitations.clear();
    }
}
