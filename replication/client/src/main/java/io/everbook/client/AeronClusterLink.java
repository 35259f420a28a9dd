package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.Header;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The link as Aeron Cluster's client gives it. That client closes itself when no new leader speaks up in time, when the
 * cluster closes its session and when its position is used up; each is told as a loss here.
 */
final class AeronClusterLink implements ClusterLink, EgressListener {
    private static final String INGRESS_CHANNEL = "aeron:udp?term-length=256k|alias=everbook-ingress";
    /** Aeron asks again for a lost packet after a hundred times this: by default 800 times in a round trip of 80 ms. */
    private static final String FAR = "|nak-delay=300us";
    private static final int TIMEOUTS_A_MOVE = 4;

    private final AeronHolder holder;
    private final ClientConfig config;
    private final Credentials credentials;
    private boolean wanted;
    private int shunned = LeaderSearch.NOBODY;
    private LeaderSearch search;
    private AeronCluster cluster;
    private Listener listener;
    private String closeDetail;

    AeronClusterLink(final AeronHolder holder, final ClientConfig config) {
        this.holder = holder;
        this.config = config;
        credentials = config.credentials();
    }

    @Override
    public void connect() {
        disconnect();
        wanted = true;
    }

    @Override
    public int poll(final Listener caller) {
        listener = caller;
        if (null != cluster) {
            return pollCluster();
        }
        return null != search ? pollSearch() : begin();
    }

    private int begin() {
        if (!wanted) {
            return 0;
        }
        final Aeron aeron = holder.aeron();
        if (null == aeron) {
            return failed("no media driver");
        }
        try {
            final List<SiteAddress> movedTo = holder.sites().takeMovedTo();
            search = movedTo.isEmpty() ? searchAll(aeron) : follow(aeron, movedTo);
            search.shun(shunned);
            shunned = LeaderSearch.NOBODY;
        } catch (final RuntimeException ex) {
            return failed(ex.getMessage());
        }
        return 1;
    }

    private LeaderSearch searchAll(final Aeron aeron) {
        final long timeoutNs = config.timeouts().connectTimeoutNs();
        final List<SiteAddress> sites = holder.sites().all();
        final LeaderSearch all = search(aeron, sites, sites, timeoutNs * (config.hasStandbys() ? 2 : 1));
        all.limit(config.hasStandbys() ? timeoutNs : 0);
        return all;
    }

    /**
     * New members are all alive, and busy: to ask each of them, or to begin anew, would only keep them longer. The
     * lowest has the first word in their election, and another would send the client there.
     */
    private LeaderSearch follow(final Aeron aeron, final List<SiteAddress> members) {
        final long timeoutNs = config.timeouts().connectTimeoutNs();
        final SiteAddress lowest = Collections.min(members, Comparator.comparingInt(SiteAddress::id));
        final LeaderSearch moved = search(aeron, members, List.of(lowest), TIMEOUTS_A_MOVE * timeoutNs);
        moved.alone((TIMEOUTS_A_MOVE - 1) * timeoutNs, timeoutNs / 2);
        return moved;
    }

    private LeaderSearch search(
        final Aeron aeron, final List<SiteAddress> sites, final List<SiteAddress> first, final long timeoutNs) {
        return new LeaderSearch(sites,
            endpoints -> AeronCluster.asyncConnect(context(aeron, endpoints).messageTimeoutNs(timeoutNs)),
            config.nanoClock(), first);
    }

    private AeronCluster.Context context(final Aeron aeron, final String endpoints) {
        return new AeronCluster.Context()
            .aeron(aeron)
            .newLeaderTimeoutNs(config.timeouts().newLeaderTimeoutNs())
            .ingressChannel(INGRESS_CHANNEL)
            .ingressEndpoints(endpoints)
            .egressChannel("aeron:udp?endpoint=" + config.localAddress() + ":0|alias=everbook-egress"
                + (config.hasStandbys() ? FAR : ""))
            .egressListener(this)
            .credentialsSupplier(credentials);
    }

    private int pollSearch() {
        try {
            cluster = search.poll();
        } catch (final RuntimeException ex) {
            return failed(explained(String.valueOf(ex.getMessage())));
        }
        if (null != cluster) {
            search.close();
            search = null;
            closeDetail = "no leader in time";
            listener.onConnected(cluster.clusterSessionId(), cluster.leaderMemberId(), cluster.leadershipTermId());
            return 1;
        }
        return 0;
    }

    private static String explained(final String reason) {
        return reason.contains(ConsensusModule.Configuration.SESSION_LIMIT_MSG)
            ? "the exchange has as many connections as its engine.maxConnections lets in" : reason;
    }

    private int failed(final String reason) {
        disconnect();
        listener.onConnectFailed(reason);
        return 1;
    }

    private int pollCluster() {
        try {
            final int work = cluster.pollEgress();
            return cluster.isClosed() || cluster.context().aeron().isClosed() ? lost(closeDetail) : work;
        } catch (final RuntimeException ex) {
            return lost(ex.toString());
        }
    }

    private int lost(final String reason) {
        disconnect();
        listener.onLost(reason);
        return 1;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (!isHeard()) {
            return Publication.NOT_CONNECTED;
        }
        final long result = cluster.offer(buffer, offset, length);
        return Publication.ADMIN_ACTION == result ? cluster.offer(buffer, offset, length) : result;
    }

    @Override
    public void keepAlive() {
        if (isHeard()) {
            cluster.sendKeepAlive();
        }
    }

    /**
     * Aeron's client gives up a connection, and with it the session's orders, when it sends where nobody listens. So it
     * may seem for a moment after this process stood still; whether it is so, silence tells.
     */
    private boolean isHeard() {
        return hasLeader() && cluster.ingressPublication().isConnected();
    }

    @Override
    public boolean hasLeader() {
        return null != cluster && !cluster.isClosed() && !cluster.ingressPublication().isClosed();
    }

    @Override
    public void shun(final int leader) {
        shunned = leader;
    }

    @Override
    public void disconnect() {
        wanted = false;
        CloseHelper.quietCloseAll(search, cluster);
        search = null;
        cluster = null;
    }

    @Override
    public void close() {
        disconnect();
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header) {
        listener.onMessage(buffer, offset, holder.sites().hear(buffer, offset, length));
    }

    @Override
    public void onSessionEvent(
        final long correlationId,
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final EventCode code,
        final String detail) {
        closeDetail = EventCode.CLOSED == code ? "closed by the cluster: " + detail : closeDetail;
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final String ingressEndpoints) {
        listener.onNewLeader(leaderMemberId, leadershipTermId);
    }
}
