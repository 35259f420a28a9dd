package io.everbook.site.consensus;

import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.AeronException.Category;
import io.aeron.exceptions.RegistrationException;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import io.everbook.site.validation.ConnectionOwners;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Connects a new leader's consensus module to the clients while the exchange goes on.
 *
 * <p>Aeron Cluster opens a channel to every client before it ends the election ({@code
 * SessionManager.prepareSessionsForNewTerm}), and waits for the media driver each time: 0.3 s for a hundred clients,
 * in which nothing is decided, and the followers take the new leader for lost. So the module finds no clients at that
 * moment. It gets them back right after, and their channels a few at a time, first of those that sent something last:
 * who left without a word waits for longest.
 *
 * <p>Like {@link ConsensusMembers}, made of the module's own fields and methods, and for its thread alone, but for
 * {@link #attachTo}.
 */
public final class ConsensusSessions {
    private static final int AT_ONCE = 8;
    private static final Comparator<ClusterClientSession> LAST_ACTIVE_FIRST =
        Comparator.comparing(ClusterClientSession::timeOfLastActivityNs, Comparator.reverseOrder());

    private final SessionSourceTracker introductions;
    private final ConsensusLimit limit;
    private final MutableDirectBuffer label = new ExpandableArrayBuffer();
    private final List<ClusterClientSession> aside = new ArrayList<>();
    private final Deque<ClusterClientSession> waiting = new ArrayDeque<>();
    private final List<ClusterClientSession> connecting = new ArrayList<>();
    private volatile List<ClusterClientSession> all = new ArrayList<>();
    private ConsensusModule.Context context;

    /** Creates the view; {@code maxConnections} supplies the connection limit in force. */
    public ConsensusSessions(final ConnectionOwners speakers, final IntSupplier maxConnections) {
        introductions = new SessionSourceTracker(speakers);
        limit = new ConsensusLimit(maxConnections);
    }

    @SuppressWarnings("unchecked") // of ClusterSession, which nobody outside may name
    void attachTo(final Object conductor, final ConsensusModule.Context itsContext) {
        context = itsContext;
        final Object manager = AeronField.SESSION_MANAGER.get(conductor);
        all = (List<ClusterClientSession>) AeronField.SESSIONS.get(manager);
        introductions.attachTo(manager, all);
        limit.attachTo(manager);
    }

    /** Who speaks for each of them. */
    public SessionSourceTracker introductions() {
        return introductions;
    }

    /** The module is about to become the leader. */
    void setAside() {
        aside.addAll(all);
        all.clear();
    }

    /**
     * The election is over, or begins anew.
     *
     * @param leads whether this site leads.
     * @param nowNs of the cluster's clock.
     */
    void putBack(final boolean leads, final long nowNs) {
        waiting.clear();
        connecting.clear();
        all.addAll(0, aside);
        if (leads) {
            aside.stream().filter(ClusterClientSession::isOpen).sorted(LAST_ACTIVE_FIRST).forEach(waiting::add);
            waiting.forEach(session -> {
                session.timeOfLastActivityNs(nowNs);
                AeronMethod.NEW_LEADER_PENDING.call(session, true);
            });
        }
        aside.clear();
        introductions.forget();
    }

    /** Goes on connecting; to be called again and again while this site leads. */
    void connect(final long nowNs) {
        introductions.tell();
        limit.apply();
        while (connecting.size() < AT_ONCE && !waiting.isEmpty()) {
            final ClusterClientSession session = waiting.pop();
            if (session.isOpen()) {
                AeronMethod.CONNECT.call(session, context.aeron(), label, context.clusterId());
                connecting.add(session);
            }
        }
        if (!connecting.isEmpty()) {
            connecting.removeIf(session -> !session.isOpen() || isDone(session, nowNs));
        }
    }

    /** The module means a client that is about to log on, and has it wait for that; so it is opened again. */
    private boolean isDone(final ClusterClientSession session, final long nowNs) {
        try {
            AeronMethod.IS_CONNECTED.call(session, context.aeron(), nowNs);
        } catch (final RegistrationException ex) {
            context.countedErrorHandler().onError(new ClusterException(
                "connection " + session.id() + " cannot be notified of the new leader: " + ex.getMessage(),
                Category.WARN));
            return true;
        }
        final boolean done = !session.isOpen();
        if (done) {
            AeronMethod.OPEN.call(session, AeronMethod.OPENED_POSITION.call(session));
        }
        return done;
    }
}
