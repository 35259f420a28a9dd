package io.everbook.site.consensus;

import io.aeron.cluster.ClusterClientSession;
import io.everbook.site.ParticipantAuthenticator;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import io.everbook.site.aeron.AeronRelease;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.validation.ConnectionOwners;
import org.agrona.collections.LongHashSet;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * Tells the guard of the ports who speaks for each connection of the cluster, as the consensus module knows it: by
 * which stream it logged on here, or, where a new leader finds it in the log, at which address it is answered.
 *
 * <p>For the consensus module's thread alone, but for {@link #attachTo}.
 */
public final class SessionSourceTracker implements ParticipantAuthenticator.Doorman {
    private static final int SPARE = 256;

    private final ConnectionOwners speakers;
    private volatile List<ClusterClientSession> open;
    private volatile Collection<ClusterClientSession> pending;
    private boolean isTold;

    /** Whoever spoke to the generation before speaks no more. */
    SessionSourceTracker(final ConnectionOwners speakers) {
        this.speakers = speakers;
        speakers.begin(Map.of());
    }

    /**
     * Finds the connections in the consensus module.
     *
     * @param sessionManager of the module.
     * @param sessions       the open ones.
     */
    @SuppressWarnings("unchecked") // of ClusterSession, which nobody outside may name
    void attachTo(final Object sessionManager, final List<ClusterClientSession> sessions) {
        pending = (Collection<ClusterClientSession>) AeronField.PENDING_SESSIONS.get(sessionManager);
        open = sessions;
    }

    /** An election has begun or ended. */
    void forget() {
        isTold = false;
    }

    /** This site leads, and is about to hear the clients. */
    void tell() {
        if (!isTold && open != null) {
            final Map<Long, String> channels = new HashMap<>();
            open.forEach(session -> channels.put(session.id(), responseChannel(session)));
            speakers.begin(channels);
            isTold = true;
        }
    }

    @Override
    public void opening(final long connection) {
        if (open != null && speakers.size() > 2 * (open.size() + pending.size()) + SPARE) {
            final LongHashSet known = new LongHashSet();
            open.forEach(session -> known.add(session.id()));
            pending.forEach(session -> known.add(session.id()));
            speakers.keep(known::contains);
        }
        final Matcher source = source(connection);
        speakers.open(connection, source == null ? null : Integer.valueOf(source.group(2)));
    }

    @Override
    public String sourceOf(final long connection) {
        final Matcher source = source(connection);
        return source == null ? "" : source.group(1);
    }

    /** The module notes it for its counters. */
    private Matcher source(final long connection) {
        final Collection<ClusterClientSession> newcomers = pending == null ? List.of() : pending;
        for (final ClusterClientSession session : newcomers) {
            if (session.id() == connection) {
                return source((String) AeronField.SESSION_INFO.get(session));
            }
        }
        return null;
    }

    /** Whoever speaks first would be believed if a release of Aeron that words it otherwise went unnoticed. */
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
