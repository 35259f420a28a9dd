package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.client.connection.Mtu;
import io.everbook.client.link.ClusterLink;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Connects a client to an Aeron Cluster. It runs a {@link LeaderSearch} and then uses the resulting
 * {@link ClusterConnection}. It is used only by the client's thread.
 */
final class AeronClusterLink implements ClusterLink {
    /** Aeron repeats a NAK after 100 times this delay. With the default it would send 800 in an 80 ms round trip. */
    private static final String FAR = "|nak-delay=300us";
    private static final int TIMEOUTS_A_MOVE = 4;
    /** An ordinary failover ends within this many searches. */
    private static final int QUICK_SEARCHES = 2;
    private static final int MOST_DOUBLINGS = 2;
    /** Well above the several seconds for which the publications of an ended search linger. */
    private static final int TIMEOUTS_WITHOUT_SITE = 20;

    private final ConnectionToken token;
    private final AeronHolder holder;
    private final ClientConfig config;
    private final Credentials credentials;
    private boolean wanted;
    private int failures;
    /** The searches in a row that reached a site and still failed. */
    private int unanswered;
    private int shunned = LeaderSearch.NO_MEMBER;
    private LeaderSearch search;
    private ClusterConnection connection;
    private Listener listener;

    AeronClusterLink(final AeronHolder holder, final ClientConfig config) {
        this.holder = holder;
        this.config = config;
        token = holder.path().token();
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
        if (null != connection) {
            return pollConnection();
        }
        return null != search ? pollSearch() : begin();
    }

    private int begin() {
        if (!wanted) {
            return 0;
        }
        final Aeron aeron = holder.aeron();
        if (null == aeron) {
            return failed("the media driver is not available");
        }
        try {
            final List<SiteAddress> movedTo = holder.sites().takeMovedTo().stream().map(SiteAddress::resolved).toList();
            search = movedTo.isEmpty() ? searchAll(aeron) : follow(aeron, movedTo);
            search.shun(shunned);
            shunned = LeaderSearch.NO_MEMBER;
        } catch (final RuntimeException ex) {
            return failed(ex.getMessage());
        }
        return 1;
    }

    private LeaderSearch searchAll(final Aeron aeron) {
        if (failures >= QUICK_SEARCHES) {
            return searchSlowly(aeron);
        }
        final long timeoutNs = config.timeouts().connectTimeoutNs();
        final List<SiteAddress> sites = holder.resolvedSites();
        final LeaderSearch all = search(aeron, sites, sites, 3 * timeoutNs);
        all.limit(timeoutNs);
        return all;
    }

    /** Waits longer for a site to listen, and then for its response, which an overloaded site may send late. */
    private LeaderSearch searchSlowly(final Aeron aeron) {
        final long baseNs = config.timeouts().connectTimeoutNs();
        final long timeoutNs = baseNs << Math.max(0, unanswered - 1);
        final long patienceNs = baseNs * TIMEOUTS_WITHOUT_SITE;
        final List<SiteAddress> sites = holder.resolvedSites();
        final LeaderSearch all = search(aeron, sites, sites.subList(0, 1), patienceNs + 2 * timeoutNs);
        all.limit(timeoutNs);
        all.awaitSite(patienceNs);
        return all;
    }

    /**
     * Searches for the leader after a planned migration. The new members are alive but busy, so contacting all of them
     * or restarting the search would only delay them. The member with the lowest id stands for election first, and the
     * others would redirect the client to it.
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
            .ingressChannel(IngressStream.CHANNEL + "|mtu=" + Mtu.aligned(config.mtu))
            .ingressEndpoints(endpoints)
            .egressChannel(holder.path().channel() + Mtu.request(config.mtu) + (config.hasStandbys() ? FAR : ""))
            .egressStreamId(ConnectionToken.streamOf(token.alias()))
            .credentialsSupplier(credentials);
    }

    private int pollSearch() {
        final AeronCluster cluster;
        try {
            cluster = search.poll();
        } catch (final RuntimeException ex) {
            failures = Math.min(failures + 1, QUICK_SEARCHES);
            unanswered = search.isAnyReached() ? Math.min(unanswered + 1, MOST_DOUBLINGS + 1) : 0;
            return failed(explained(String.valueOf(ex.getMessage())));
        }
        if (null != cluster) {
            search.close();
            search = null;
            failures = 0;
            unanswered = 0;
            connection = new ClusterConnection(cluster, holder.sites(), token, config.timeouts().connectTimeoutNs());
            listener.onConnected(cluster.clusterSessionId(), cluster.leaderMemberId(), cluster.leadershipTermId());
            return 1;
        }
        return 0;
    }

    private static String explained(final String reason) {
        return reason.contains(ConsensusModule.Configuration.SESSION_LIMIT_MSG)
            ? "the exchange has reached its connection limit, engine.maxConnections" : reason;
    }

    private int failed(final String reason) {
        disconnect();
        listener.onConnectFailed(reason);
        return 1;
    }

    private int pollConnection() {
        try {
            final int work = connection.poll(listener);
            return null == connection.end() ? work : lost(connection.end());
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
        return null != connection ? connection.ingress().offer(buffer, offset, length) : Publication.NOT_CONNECTED;
    }

    @Override
    public void keepAlive() {
        if (null != connection) {
            connection.ingress().keepAlive();
        }
    }

    @Override
    public boolean hasLeader() {
        return null != connection && connection.ingress().isOpen();
    }

    @Override
    public void shun(final int leader) {
        shunned = leader;
    }

    @Override
    public void disconnect() {
        wanted = false;
        CloseHelper.quietCloseAll(search, connection);
        search = null;
        connection = null;
    }

    @Override
    public void close() {
        disconnect();
    }
}
