package io.everbook.site.service;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionEventEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.RegistrationException;
import io.everbook.site.state.ClientReach;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * Keeps the streams between a follower and the clients open, so that they exist if the follower is elected. Opening
 * them after the election would lengthen the outage by two round trips and by the creation of their buffers.
 *
 * <p>The follower opens a stream to each client and sends a redirect, on which the client opens its own stream and
 * keeps it for as long as the follower's. The consensus module closes its ingress during an election, so this class
 * holds a second subscription that keeps the clients' streams alive. It does not read that subscription during the
 * election, and the module therefore finds what arrived meanwhile.
 *
 * <p>It also keeps the {@link ClientSample} current. Sampled connections get their streams even beyond the limit.
 *
 * <p>If an election has a winner but is slow to end, the site asks the clients to wait. Otherwise they would all time
 * out and reconnect when the new leader is busiest. Used by the service's thread.
 */
final class Preconnector {
    /** Each stream costs a follower heartbeats and a little time in every duty cycle. Gateways do not count. */
    static final int MOST_CLIENTS = 128;
    static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The age at which a connection gets its streams. Its client has finished connecting by then. */
    static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** After this time in an election the site asks the clients to wait. An ordinary election has ended by then. */
    static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** After this time in an election the site stops listening, because clients wait for a site that listens. */
    static final long KEPT_NS = TimeUnit.SECONDS.toNanos(3);
    /** The time after which a stream that has never connected is replaced. */
    static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(10);
    /** The same for a sampled connection, without whose streams this member cannot take over in a switchover. */
    static final long CONNECT_SAMPLED_NS = TimeUnit.SECONDS.toNanos(3);
    /** After a pause of this length, clients may have timed out the streams. */
    static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int OPENED_A_CHECK = 8;
    private static final long NONE = Aeron.NULL_VALUE;

    private final List<Stream> streams = new ArrayList<>();
    private final ExpandableArrayBuffer event = new ExpandableArrayBuffer();
    private final ClientSample sample = new ClientSample();
    private final Cluster cluster;
    private final ClientReach clients;
    private final BooleanSupplier isSettled;
    private final BooleanSupplier isJoining;
    private final String ingressChannel;
    private final String ingressEndpoint;
    private long listening = NONE;
    private Subscription ingress;
    private long checkedNs;
    private long settledNs;
    /** The number of connections that the sample was taken from, or -1 if one has closed since. */
    private int sampledFrom = -1;

    /** The stream to one connection. */
    private final class Stream {
        private final ClientSession session;
        private final boolean isOnlyForSample;
        private long sinceNs;
        private long registration = NONE;
        private Publication publication;
        private boolean isInvited;
        private boolean isRefused;

        Stream(final ClientSession session, final boolean isOnlyForSample, final long nowNs) {
            this.session = session;
            this.isOnlyForSample = isOnlyForSample;
            sinceNs = nowNs;
        }

        /** Returns whether it has opened a publication. A client ignores a stream that it has once timed out. */
        boolean maintain(final long nowNs, final boolean mayOpen) {
            if (registration == NONE) {
                return mayOpen && !isRefused && nowNs - sinceNs >= DELAY_NS && open(nowNs);
            }
            if (find() != null && publication.isConnected()) {
                invite(nowNs);
            } else if (isInvited || isOverdue(nowNs)) {
                close();
            }
            return false;
        }

        /** This site, too, ignores a stream that it has once timed out. An invited client opens a new one. */
        private void invite(final long nowNs) {
            if (isInvited && clients.lacksIngress(session.id(), System.nanoTime()) && isOverdue(nowNs)) {
                isInvited = false;
                sinceNs = nowNs;
            }
            isInvited = isInvited || send(EventCode.REDIRECT, cluster.memberId() + "=" + ingressEndpoint);
        }

        private boolean isOverdue(final long nowNs) {
            return nowNs - sinceNs >= (clients.isSampled(session.id()) ? CONNECT_SAMPLED_NS : CONNECT_NS);
        }

        private boolean open(final long nowNs) {
            sinceNs = nowNs;
            registration = cluster.aeron().asyncAddPublication(session.responseChannel(), session.responseStreamId());
            return true;
        }

        /** Released clients ignore this event code. */
        void askToWait() {
            if (find() != null) {
                send(EventCode.ERROR, "the new leader is not ready yet");
            }
        }

        private boolean send(final EventCode code, final String detail) {
            final int length = new SessionEventEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .clusterSessionId(session.id()).code(code).leaderMemberId(cluster.memberId()).detail(detail).limit();
            return publication.offer(event, 0, length) > 0;
        }

        /** A client whose channel the driver refuses is treated as not preconnected. */
        Publication find() {
            try {
                if (publication == null && registration != NONE) {
                    publication = cluster.aeron().getPublication(registration);
                }
            } catch (final RegistrationException refused) {
                registration = NONE;
                isRefused = true;
            }
            return publication;
        }

        void close() {
            if (registration != NONE) {
                cluster.aeron().asyncRemovePublication(registration);
            }
            registration = NONE;
            publication = null;
            isInvited = false;
        }
    }

    /** {@code isSettled} tests that no election is in progress, and {@code isJoining} that one has a winner. */
    Preconnector(
        final Cluster cluster, final BooleanSupplier isSettled, final BooleanSupplier isJoining,
        final String ingressChannel, final String ingressEndpoint, final ClientReach clients) {
        this.cluster = cluster;
        this.isSettled = isSettled;
        this.isJoining = isJoining;
        this.ingressChannel = ingressChannel;
        this.ingressEndpoint = ingressEndpoint;
        this.clients = clients;
    }

    /** Call it in every duty cycle. */
    void poll(final long nowNs, final LongPredicate isGateway) {
        if (listening != NONE && cluster.role() == Cluster.Role.LEADER && isSettled.getAsBoolean()) {
            // The consensus module has subscribed again, and a second subscription would apply back-pressure.
            stopListening();
        }
        if (nowNs - checkedNs >= PAUSE_NS) {
            // The status messages that waited in the socket make even a lost stream look connected for a while.
            closeStreams();
        }
        if (Math.abs(nowNs - checkedNs) >= CHECK_NS) {
            checkedNs = nowNs;
            check(nowNs, isGateway);
        }
    }

    private void check(final long nowNs, final LongPredicate isGateway) {
        updateSample();
        final boolean settled = isSettled.getAsBoolean();
        settledNs = settled ? nowNs : settledNs;
        if (settled && cluster.role() != Cluster.Role.LEADER) {
            listen();
            addNewConnections(nowNs, isGateway);
            int opened = 0;
            for (int i = 0; i < streams.size(); i++) {
                opened += streams.get(i).maintain(nowNs, opened < OPENED_A_CHECK) ? 1 : 0;
            }
        } else if (nowNs - settledNs >= KEPT_NS) {
            stopListening();
            closeStreams();
        } else if (nowNs - settledNs >= SLOW_NS && isJoining.getAsBoolean()) {
            streams.forEach(Stream::askToWait);
        }
    }

    private void updateSample() {
        if (sampledFrom != cluster.clientSessions().size()) {
            sampledFrom = cluster.clientSessions().size();
            clients.sample(sample.of(cluster.clientSessions()), System.nanoTime());
            for (int i = streams.size() - 1; i >= 0; i--) {
                if (streams.get(i).isOnlyForSample && !clients.isSampled(streams.get(i).session.id())) {
                    streams.remove(i).close();
                }
            }
        }
    }

    private void listen() {
        if (listening == NONE) {
            // A former leader has used up its invitations.
            closeStreams();
            listening = cluster.aeron().asyncAddSubscription(
                ingressChannel + "|endpoint=" + ingressEndpoint + "|rejoin=false|reliable=true",
                AeronCluster.Configuration.ingressStreamId());
        } else if (ingress == null) {
            ingress = cluster.aeron().getSubscription(listening);
        } else {
            ingress.blockPoll((buffer, offset, length, session, term) -> { }, Integer.MAX_VALUE);
        }
    }

    private void addNewConnections(final long nowNs, final LongPredicate isGateway) {
        if (streams.size() < cluster.clientSessions().size()) {
            for (final ClientSession session : cluster.clientSessions()) {
                final boolean hasPlace = streams.size() < MOST_CLIENTS || isGateway.test(session.id());
                if ((hasPlace || clients.isSampled(session.id())) && indexOf(session.id()) < 0) {
                    streams.add(new Stream(session, !hasPlace, nowNs));
                }
            }
        }
    }

    private int indexOf(final long connection) {
        int index = streams.size() - 1;
        while (index >= 0 && streams.get(index).session.id() != connection) {
            index--;
        }
        return index;
    }

    /**
     * Hands over the stream to a client when this site has become the leader.
     *
     * @return null if none is ready.
     */
    Publication take(final long connection) {
        final int index = indexOf(connection);
        return index < 0 || streams.get(index).find() == null ? null : streams.remove(index).publication;
    }

    /** Releases the stream of a closed connection. */
    void close(final long connection) {
        sample.close(connection);
        sampledFrom = -1;
        final int index = indexOf(connection);
        if (index >= 0) {
            streams.remove(index).close();
        }
    }

    private void stopListening() {
        if (listening != NONE) {
            cluster.aeron().asyncRemoveSubscription(listening);
            listening = NONE;
            ingress = null;
        }
    }

    private void closeStreams() {
        streams.forEach(Stream::close);
        streams.clear();
    }
}
