package io.everbook.client;

import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.client.link.ClusterLink;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * One connection to the cluster, which survives changes of leader. It ends if no new leader announces itself or becomes
 * reachable in time, if the cluster closes it, or if its publication reaches the maximum position. It is used only by
 * the client's thread.
 *
 * <p>Aeron Cluster's client opens the connection, but is not polled. When the leader changes, that client blocks in its
 * poll until the media driver responds, which would stall a gateway's thread once for each of its sessions.
 */
final class ClusterConnection implements EgressListener, AutoCloseable {
    private static final int FRAGMENT_LIMIT = 10;

    private final FragmentAssembler assembler = new FragmentAssembler(this::onFragment);
    private final AeronCluster cluster;
    private final KnownAddresses sites;
    private final NanoClock clock;
    private final long connectTimeoutNs;
    private final Ingress ingress;
    private final FragmentHandler decoder;
    private ClusterLink.Listener listener;
    private Image sender;
    /** Null until a message from the first leader has arrived. */
    private Image leader;
    private boolean isWaiting;
    private long deadlineNs;
    private String end;

    ClusterConnection(
        final AeronCluster cluster, final KnownAddresses sites, final ConnectionToken token,
        final long connectTimeoutNs) {
        this.connectTimeoutNs = connectTimeoutNs;
        this.cluster = cluster;
        this.sites = sites;
        clock = cluster.context().aeron().context().nanoClock();
        ingress = new Ingress(cluster, token);
        decoder = new io.aeron.cluster.client.EgressAdapter(
            this, cluster.clusterSessionId(), cluster.egressSubscription(), FRAGMENT_LIMIT);
    }

    Ingress ingress() {
        return ingress;
    }

    /** Returns why the connection has ended, or null while it is open. */
    String end() {
        return end;
    }

    int poll(final ClusterLink.Listener caller) {
        listener = caller;
        final int work = cluster.egressSubscription().poll(assembler, FRAGMENT_LIMIT);
        ingress.poll();
        if (null != leader && leader.isClosed() && ingress.isOpen()) {
            ingress.drop();
            await(cluster.context().newLeaderTimeoutNs());
        }
        isWaiting = isWaiting && !ingress.isConnected();
        end = null != end ? end : whyItEnds();
        return work;
    }

    private void await(final long timeoutNs) {
        isWaiting = true;
        deadlineNs = clock.nanoTime() + timeoutNs;
    }

    private String whyItEnds() {
        if (cluster.context().aeron().isClosed()) {
            return "the media driver is not available";
        }
        if (ingress.isUsedUp()) {
            return "the ingress publication has reached its maximum position";
        }
        return isWaiting && clock.nanoTime() - deadlineNs >= 0 ? "timed out waiting for a leader" : null;
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        sender = (Image) header.context();
        decoder.onFragment(buffer, offset, length, header);
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
        leader = null != leader ? leader : sender;
        listener.onMessage(buffer, offset, sites.inspect(buffer, offset, length));
    }

    @Override
    public void onSessionEvent(
        final long correlationId,
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final EventCode code,
        final String detail) {
        if (EventCode.CLOSED == code) {
            end = "closed by the cluster: " + detail;
        } else if (EventCode.REDIRECT == code) {
            ingress.onInvited(sites.ingressOf(leaderMemberId, detail), sender);
        } else if (EventCode.ERROR == code) {
            // An open connection gets this code only from a member that is joining a new leader's term.
            if (!ingress.isOpen()) {
                await(cluster.context().newLeaderTimeoutNs());
            }
            listener.onLeaderPending();
        }
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final String ingressEndpoints) {
        leader = sender;
        assembler.clear();
        ingress.turnTo(sites.ingressOf(leaderMemberId, ingressEndpoints), leadershipTermId);
        await(connectTimeoutNs);
        listener.onNewLeader(leaderMemberId, leadershipTermId);
    }

    @Override
    public void close() {
        if (null == end) {
            ingress.requestClose();
        }
        CloseHelper.closeAll(ingress, cluster);
    }
}
