package io.everbook.site.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.everbook.api.EventCursor;
import io.everbook.api.KeyRight;
import io.everbook.client.compact.CompactRecords;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.Genesis;
import io.everbook.journal.RecordLayout;
import io.everbook.protocol.ExchangeMovedEncoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.SiteMember;
import io.everbook.site.access.Principal;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongHashSet;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Everything that the leader sends to its clients: the events of each session, the records for subscribers, and the
 * address of the next generation. It decides who receives what, and when a batch is sent. Runs on the service's thread.
 */
public final class ClientEgress {
    /** At the end of a term buffer, the last committed bytes may be padding instead of a message. */
    private static final int TERM_LENGTH_MIN = LogBufferDescriptor.TERM_MIN_LENGTH;

    private final Cluster cluster;
    private final SiteRecords records;
    private final SiteState state;
    private final LongSupplier committed;
    private final EgressPublisher.Egress streams;
    private final EgressPublisher events;
    private final RecordEgress subscribers;
    private final LongPredicate isSubscriber;
    private final RecentRecords recent = new RecentRecords();
    private final MissedEvents missed;
    /** The connections that have logged on in this term. Only their first logon brings the missed events. */
    private final LongHashSet loggedOn = new LongHashSet();
    private final EventCursor cursor = new EventCursor();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LogonDecoder logon = new LogonDecoder();
    private final LogonAcceptedDecoder accepted = new LogonAcceptedDecoder();
    private final AtomicLong dropped = new AtomicLong();
    private long termPosition;
    private boolean isReplaying;

    /** Creates the egress for the connections that the cluster has, and for those that it will open. */
    public ClientEgress(
        final Cluster cluster, final ClusterSide side, final SiteRecords records, final SiteState state) {
        this.cluster = cluster;
        this.records = records;
        this.state = state;
        committed = side.committed().apply(cluster);
        streams = side.egress().apply(cluster);
        subscribers = new RecordEgress(streams);
        events = new EgressPublisher(streams, this::listenerOf, records.engine()::logicVersion);
        isSubscriber = subscribers::follows;
        missed = new MissedEvents(recent, events);
        isReplaying = records.isReplaying();
        cluster.clientSessions().forEach(session -> onOpened(session.id()));
        state.figures().add("egressDropped", dropped::get);
    }

    /** {@return the streams to the connections} */
    public EgressPublisher.Egress streams() {
        return streams;
    }

    /** Keeps a follower's streams to the clients open. Call it in every duty cycle. */
    public void preconnect(final long nowNs) {
        streams.preconnect(nowNs, isSubscriber);
    }

    /** Call it before the first record of a term. Subscribers do not log on, so they get recent records unasked. */
    public void onTerm() {
        termPosition = recent.position();
        loggedOn.clear();
        if (cluster.role() == Cluster.Role.LEADER) {
            subscribers.repeat(recent, records.sequence());
        }
    }

    /**
     * Remembers the newest record for a change of leader. A leader does so only while its clients log on. A record that
     * was compared with the journal has no header in the buffer.
     */
    public void onDecided(final int commandLength) {
        final boolean isNeeded =
            recent.position() - termPosition < RecentRecords.CAPACITY / 2 || cluster.role() != Cluster.Role.LEADER;
        if (isNeeded && !isReplaying) {
            final EventBuffer decided = records.events();
            final int content = RecordLayout.length(commandLength, decided.eventsLength());
            recent.add(records.sequence(), decided.buffer(), decided.eventsOffset() + decided.eventsLength() - content,
                content, records.chain());
        }
        isReplaying = isReplaying && records.isReplaying();
    }

    /** Subscribes a connection to the records if its key may read the journal. */
    public void onOpened(final long connection) {
        subscribers.follows(connection, records.engine().venue().hasRight(connection, KeyRight.JOURNAL));
    }

    /** Ends a connection's subscription before the record of its closing is decided. */
    public void onClosing(final long connection) {
        subscribers.follows(connection, false);
    }

    /** Releases a closed connection. */
    public void onClosed(final long connection) {
        events.onClosed(connection);
        loggedOn.remove(connection);
        streams.close(connection);
    }

    /** Drops what has not been sent. Clients recover it from the journal. */
    public void onRoleChange(final Cluster.Role role) {
        events.drop();
        subscribers.drop();
        state.times().drop();
        dropped.setRelease(events.dropped());
        if (role != Cluster.Role.LEADER) {
            streams.closeAll();
        }
    }

    /** Buffers the newest record. Most of a site's own commands, such as reports, produce no events for clients. */
    public void publish(final long connection, final DirectBuffer command, final int offset, final int commandLength) {
        final EventBuffer decided = records.events();
        if (decided.eventsLength() > 0) {
            final boolean isLogon = records.engine().templateTaken() == LogonDecoder.TEMPLATE_ID;
            if (isLogon) {
                events.onLogon(command, offset, connection);
                events.begin(state.standing().announcement(), connection);
            }
            events.publish(decided.buffer(), decided.eventsOffset(), decided.eventsLength(), connection);
            if (isLogon && !subscribers.follows(connection) && loggedOn.add(connection)) {
                sendMissed(decided, command, offset);
            }
        }
        if (CompactRecords.isRequest(command, offset, commandLength)) {
            subscribers.onCompactRequest(connection);
        }
        subscribers.publish(records.sequence(), decided, commandLength, records.chain());
    }

    private void sendMissed(final EventBuffer decided, final DirectBuffer command, final int offset) {
        for (cursor.wrap(decided.buffer(), decided.eventsOffset(), decided.eventsLength()); cursor.next();) {
            if (cursor.templateId() == LogonAcceptedDecoder.TEMPLATE_ID) {
                missed.send(accepted.wrapAndApplyHeader(cursor.buffer(), cursor.offset(), header),
                    logon.wrapAndApplyHeader(command, offset, header).header().instrument());
            }
        }
    }

    /** Sends what is buffered. */
    public void flush() {
        events.flush();
        subscribers.flush();
        state.times().onSent();
        dropped.setRelease(events.dropped());
    }

    /** Sends what is buffered, unless more of the log is committed and is therefore about to be applied. */
    public void flushIfCaughtUp() {
        if (isCaughtUp()) {
            flush();
        }
    }

    /** {@return whether the service has applied all that is known to be committed} */
    public boolean isCaughtUp() {
        final long end = committed.getAsLong();
        return cluster.logPosition() >= end || (end & TERM_LENGTH_MIN - 1) == 0;
    }

    /** Sends a connection its last events, and nothing afterwards. */
    public void close(final long connection) {
        flush();
        streams.close(connection);
    }

    /** After the last events, redirects clients to the next generation. Sites already know it. */
    public void redirect() {
        flush();
        final ExpandableArrayBuffer moved = new ExpandableArrayBuffer();
        final byte[] members = SiteMember.renderAll(records.nextMembers()).getBytes(StandardCharsets.UTF_8);
        final int length = new ExchangeMovedEncoder().wrapAndApplyHeader(moved, 0, new MessageHeaderEncoder())
            .putMembers(members, 0, members.length).limit();
        for (final ClientSession session : cluster.clientSessions()) {
            if (Principal.decode(session.encodedPrincipal()).participant() != Genesis.SITES) {
                streams.offer(session.id(), moved, 0, length);
            }
        }
    }

    /** A connection that subscribes to records already receives the events inside them. */
    private long listenerOf(final int session) {
        final long connection = records.engine().connectionOf(session);
        return subscribers.follows(connection) ? 0 : connection;
    }
}
