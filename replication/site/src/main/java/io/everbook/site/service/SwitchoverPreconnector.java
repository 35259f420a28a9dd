package io.everbook.site.service;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionEventEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.RegistrationException;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;

import java.util.concurrent.TimeUnit;

/**
 * Opens the streams between the target of a switchover and the clients while trading continues. Opening them after the
 * election would lengthen the outage.
 *
 * <p>The target opens a stream to each client and sends a redirect, on which the client opens its own stream; older
 * clients ignore it. The consensus module closes its ingress during the election, so this class holds a subscription
 * that keeps those streams alive. Unused streams are closed after a timeout, because an idle stream can fail unnoticed.
 * Used by the service's thread.
 */
public final class SwitchoverPreconnector {
    /** More would keep the media driver busy into the election. */
    static final int MOST_CLIENTS = 64;
    /** Longer than a client relies on the prepared streams. */
    static final long KEPT_NS = TimeUnit.SECONDS.toNanos(3);
    /** A leader of the first release starts the election within this time, and the work would then delay it. */
    static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The preparation time that a leader gives the target. */
    public static final long NEEDED_NS = DELAY_NS + TimeUnit.MILLISECONDS.toNanos(250);
    private static final long NONE = Aeron.NULL_VALUE;

    private final Long2LongHashMap registrations = new Long2LongHashMap(NONE);
    private final LongHashSet uninvited = new LongHashSet();
    private final ExpandableArrayBuffer invitation = new ExpandableArrayBuffer();
    private final Cluster cluster;
    private final String ingressChannel;
    private final String ingressEndpoint;
    private long listening = NONE;
    private boolean isOpen;
    private LeaderMoves.Step seen;
    private boolean isAsked;
    private long askedNs;
    private long openedNs;

    SwitchoverPreconnector(final Cluster cluster, final String ingressChannel, final String ingressEndpoint) {
        this.cluster = cluster;
        this.ingressChannel = ingressChannel;
        this.ingressEndpoint = ingressEndpoint;
    }

    void poll(final LeaderMoves.Step newest, final long nowNs) {
        if (newest != seen) {
            seen = newest;
            askedNs = nowNs;
            isAsked = newest.step() == LeaderMoves.ASKED && newest.target() == cluster.memberId()
                && cluster.role() != Cluster.Role.LEADER;
        }
        if (isAsked && nowNs - askedNs >= DELAY_NS) {
            isAsked = false;
            open(nowNs);
        } else if (isOpen && nowNs - openedNs >= KEPT_NS) {
            close();
        } else if (!uninvited.isEmpty()) {
            uninvited.removeIfLong(this::invite);
        }
    }

    /** Begins, unless it has just begun. */
    private void open(final long nowNs) {
        if (!isOpen) {
            isOpen = true;
            openedNs = nowNs;
            listening = cluster.aeron().asyncAddSubscription(
                ingressChannel + "|endpoint=" + ingressEndpoint + "|rejoin=false|reliable=true",
                AeronCluster.Configuration.ingressStreamId());
            cluster.clientSessions().stream().limit(MOST_CLIENTS).forEach(this::connect);
        }
    }

    private void connect(final ClientSession session) {
        registrations.put(
            session.id(), cluster.aeron().asyncAddPublication(session.responseChannel(), session.responseStreamId()));
        uninvited.add(session.id());
    }

    private boolean invite(final long connection) {
        final Publication stream = find(connection);
        if (stream == null || !stream.isConnected()) {
            return !registrations.containsKey(connection);
        }
        final int length = new SessionEventEncoder().wrapAndApplyHeader(invitation, 0, new MessageHeaderEncoder())
            .clusterSessionId(connection).code(EventCode.REDIRECT).leaderMemberId(cluster.memberId())
            .detail(cluster.memberId() + "=" + ingressEndpoint).limit();
        return stream.offer(invitation, 0, length) > 0;
    }

    /** A client whose channel the driver refuses is treated as not preconnected. */
    private Publication find(final long connection) {
        final long registration = registrations.get(connection);
        try {
            return registration == NONE ? null : cluster.aeron().getPublication(registration);
        } catch (final RegistrationException refused) {
            registrations.remove(connection);
            return null;
        }
    }

    /**
     * Hands over the stream to a client when this site has become the leader. The temporary subscription is no longer
     * needed, and would apply back-pressure to the clients because it is never polled.
     *
     * @return null if none is ready.
     */
    Publication take(final long connection) {
        stopListening();
        final Publication stream = find(connection);
        if (stream != null) {
            registrations.remove(connection);
        }
        return stream;
    }

    private void stopListening() {
        uninvited.clear();
        if (listening != NONE) {
            cluster.aeron().asyncRemoveSubscription(listening);
            listening = NONE;
        }
    }

    private void close() {
        stopListening();
        registrations.forEachLong((connection, registration) -> cluster.aeron().asyncRemovePublication(registration));
        registrations.clear();
        isOpen = false;
    }
}
