package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterClientSession;
import io.everbook.site.ParticipantAuthenticator;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.aeron.validation.ConnectionOwners;
import org.agrona.collections.LongHashSet;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * Reports the owner of each cluster connection to {@link ConnectionOwners}. The owner is the stream on which the client
 * logged on, or its response address if a new leader has inherited the connection from the log.
 *
 * <p>Used by the consensus module's thread, except for {@link #attachTo}.
 */
public final class SessionSourceTracker implements ParticipantAuthenticator.SessionSources {
    private static final int SPARE = 256;

    private final ConnectionOwners owners;
    private volatile List<ClusterClientSession> open;
    private volatile Collection<ClusterClientSession> pending;
    private boolean isReported;

    /** Clears the owners of the previous generation's connections. */
    SessionSourceTracker(final ConnectionOwners owners) {
        this.owners = owners;
        owners.begin(0, Map.of());
    }

    /**
     * Finds the connections in the consensus module.
     *
     * @param sessions the open ones.
     */
    @SuppressWarnings("unchecked") // ClusterSession is not public
    void attachTo(final Object sessionManager, final List<ClusterClientSession> sessions) {
        pending = (Collection<ClusterClientSession>) AeronField.PENDING_SESSIONS.get(sessionManager);
        open = sessions;
    }

    /** An election has begun or ended. */
    void forget() {
        isReported = false;
    }

    /** Called on the leader before it polls the ingress. */
    void report(final long term) {
        if (!isReported && open != null) {
            final Map<Long, String> channels = new HashMap<>();
            open.forEach(session -> channels.put(session.id(), responseChannel(session)));
            owners.begin(term, channels);
            isReported = true;
        }
    }

    @Override
    public void opening(final long connection) {
        if (open != null && owners.size() > 2 * (open.size() + pending.size()) + SPARE) {
            final LongHashSet known = new LongHashSet();
            open.forEach(session -> known.add(session.id()));
            pending.forEach(session -> known.add(session.id()));
            owners.keep(known::contains);
        }
        final Matcher source = source(connection);
        owners.open(connection, source == null ? null : Integer.valueOf(source.group(2)));
    }

    @Override
    public String sourceOf(final long connection) {
        final Matcher source = source(connection);
        return source == null ? "" : source.group(1);
    }

    /** The module records the source for its counter labels. */
    private Matcher source(final long connection) {
        final Collection<ClusterClientSession> newcomers = pending == null ? List.of() : pending;
        for (final ClusterClientSession session : newcomers) {
            if (session.id() == connection) {
                return source((String) AeronField.SESSION_INFO.get(session));
            }
        }
        return null;
    }

    /** Fails if Aeron's wording has changed, since the first sender would otherwise be trusted. */
    public static Matcher source(final String info) {
        final Matcher matcher = AeronTexts.SESSION_SOURCE.matcher(info);
        if (!matcher.find()) {
            throw AeronRelease.unsupported("Aeron names no source in a connection's description, '" + info + "'");
        }
        return matcher;
    }

    private String responseChannel(final ClusterClientSession session) {
        return (String) AeronMethod.RESPONSE_CHANNEL.call(session);
    }
}
