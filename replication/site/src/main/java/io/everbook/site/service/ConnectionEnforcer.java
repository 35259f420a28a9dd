package io.everbook.site.service;

import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.everbook.api.internal.Feature;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.RecoverKeyDecoder;
import io.everbook.site.access.Principal;
import io.everbook.site.access.Usage;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.state.ParticipantNames;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.function.LongConsumer;

/**
 * Publishes the keys in the log to the site's authenticators. On the leader it also closes connections that the engine
 * has ended or that exceed a quota. A close takes effect through the log, so it need not be deterministic. Runs
 * on the service's thread.
 */
public final class ConnectionEnforcer {
    private static final Log LOGGER = Log.of(ConnectionEnforcer.class);
    private static final long NEVER = -1;
    private static final long NO_CONNECTION = -1;

    private final ParticipantNames names = new ParticipantNames();
    private final Long2ObjectHashMap<Usage> usages = new Long2ObjectHashMap<>();
    private final Refusals refusals = new Refusals("connections", LOGGER::warn);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RecoverKeyDecoder approval = new RecoverKeyDecoder();
    private final Cluster cluster;
    private final SiteRecords records;
    private final SiteState state;
    private final LongConsumer silence;
    private long seen = NEVER;
    private long dismissedSeen = NEVER;

    /** A connection is muted before it is closed, since a rejection would suggest that another logon took over. */
    public ConnectionEnforcer(
        final Cluster cluster, final SiteRecords records, final SiteState state, final LongConsumer silence) {
        this.cluster = cluster;
        this.records = records;
        this.state = state;
        this.silence = silence;
        state.figures().add("connectionsOverQuota", refusals::count);
        cluster.clientSessions().forEach(this::count);
        refreshKeys();
    }

    /** Counts a new connection, and closes it if it is over quota or revoked. */
    public void opened(final ClientSession session, final long timeNs) {
        if (!count(session)) {
            closeOverQuota(session, timeNs);
        }
        closeIfEnded(session);
    }

    /** Releases a connection's share of its participant's quota. */
    public void closed(final ClientSession session) {
        final Usage usage = usages.remove(session.id());
        if (usage != null) {
            usage.disconnect();
        }
    }

    /** Charges messages to the quota of the connection's participant. */
    public void sent(final ClientSession session, final int messages, final long timeNs) {
        final Usage usage = session == null ? null : usages.get(session.id());
        if (usage != null && !usage.send(messages, timeNs)) {
            closeOverQuota(session, timeNs);
        }
    }

    /** The previous leader may have failed before it closed all the connections that it had to. */
    public void termStarted() {
        cluster.clientSessions().forEach(this::closeIfEnded);
    }

    /** During a replay of journaled records the site keeps its latest keys, so revoked keys are not reinstated. */
    public void refreshKeys() {
        if (!records.isReplaying()) {
            names.update(records.engine(), state);
        }
        final long changes = records.engine().accessChanges();
        if (changes != seen && !records.isReplaying()) {
            seen = changes;
            state.keyring(state.keyring().next(records.engine().access()));
            closeDismissed();
        }
    }

    /**
     * Returns the connection under which a command is decided. A RecoverKey that does not come from the host of the
     * member that it names gets one without rights. This must be deterministic, and uses only the principal in the log.
     */
    public long origin(final long connection, final DirectBuffer command, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + RecoverKeyDecoder.BLOCK_LENGTH
            || header.wrap(command, offset).templateId() != RecoverKeyDecoder.TEMPLATE_ID
            || !Feature.CONNECTION_HOSTS.isIn(records.engine().logicVersion())) {
            return connection;
        }
        approval.wrapAndApplyHeader(command, offset, header);
        final ClientSession session = cluster.getClientSession(connection);
        return session != null
            && Principal.decode(session.encodedPrincipal()).speaksFor(approval.member(), approval.members())
            ? connection : NO_CONNECTION;
    }

    private void closeDismissed() {
        final long dismissed = records.engine().venue().dismissedConnections();
        if (seen > 0 && dismissed != dismissedSeen) {
            dismissedSeen = dismissed;
            cluster.clientSessions().forEach(this::closeIfEnded);
        }
    }

    private boolean count(final ClientSession session) {
        final Usage usage = state.usage(Principal.decode(session.encodedPrincipal()).participant());
        usage.follow(state.keyring());
        usages.put(session.id(), usage);
        return usage.connect();
    }

    private void closeIfEnded(final ClientSession session) {
        if (seen > 0 && !records.engine().isOpen(session.id())) {
            close(session);
        }
    }

    private void closeOverQuota(final ClientSession session, final long timeNs) {
        if (close(session)) {
            refusals.add(usages.get(session.id()).refusal(timeNs));
        }
    }

    private boolean close(final ClientSession session) {
        final boolean closes = cluster.role() == Cluster.Role.LEADER && !session.isClosing();
        if (closes) {
            silence.accept(session.id());
            try {
                session.close();
            } catch (final ClusterException ex) {
                ClosedModule.tolerate(ex);
            }
        }
        return closes;
    }
}
