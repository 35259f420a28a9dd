package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterClientSession;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.AeronException.Category;
import io.aeron.exceptions.RegistrationException;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import io.everbook.site.aeron.validation.ConnectionOwners;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Connects a new leader's consensus module to its clients after the election instead of during it.
 *
 * <p>Aeron Cluster opens a channel to every client before it ends an election
 * ({@code SessionManager.prepareSessionsForNewTerm}), and waits for the media driver each time. With many clients, this
 * stalls trading for so long that the followers time out. This class hides the sessions during that step, restores them
 * afterwards, and opens their channels a few at a time. The most recently active clients come first, so clients that
 * have vanished do not delay them.
 *
 * <p>Like {@link ConsensusMembers}, it uses Aeron's private members. Used by the consensus module's thread, except for
 * {@link #attachTo}.
 */
public final class ConsensusSessions {
    private static final int AT_ONCE = 8;
    private static final Comparator<ClusterClientSession> LAST_ACTIVE_FIRST =
        Comparator.comparing(ClusterClientSession::timeOfLastActivityNs, Comparator.reverseOrder());

    private final SessionSourceTracker sourceTracker;
    private final ConsensusLimit limit;
    private final MutableDirectBuffer label = new ExpandableArrayBuffer();
    private final List<ClusterClientSession> aside = new ArrayList<>();
    private final Deque<ClusterClientSession> waiting = new ArrayDeque<>();
    private final List<ClusterClientSession> connecting = new ArrayList<>();
    private volatile List<ClusterClientSession> all = new ArrayList<>();
    private ConsensusModule.Context context;

    /** Creates the view; {@code maxConnections} supplies the connection limit in force. */
    public ConsensusSessions(final ConnectionOwners owners, final IntSupplier maxConnections) {
        sourceTracker = new SessionSourceTracker(owners);
        limit = new ConsensusLimit(maxConnections);
    }

    @SuppressWarnings("unchecked") // ClusterSession is not public
    void attachTo(final Object conductor, final ConsensusModule.Context itsContext) {
        context = itsContext;
        final Object manager = AeronField.SESSION_MANAGER.get(conductor);
        all = (List<ClusterClientSession>) AeronField.SESSIONS.get(manager);
        sourceTracker.attachTo(manager, all);
        limit.attachTo(manager);
    }

    public SessionSourceTracker sourceTracker() {
        return sourceTracker;
    }

    /** The module is about to become the leader. */
    void setAside() {
        aside.addAll(all);
        all.clear();
    }

    /**
     * Restores the sessions when the election ends or restarts.
     *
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
        sourceTracker.forget();
    }

    /** Connects the next sessions. Call it in every duty cycle of the leader. */
    void connect(final long nowNs) {
        sourceTracker.report(context.leadershipTermIdCounter().getPlain());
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

    /** Aeron's method is meant for a new logon and leaves the session pending, so the session is reopened. */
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
