package io.everbook.engine.book;

import io.everbook.engine.state.IntTable;

import java.util.Arrays;

/**
 * The orders that {@link OwnerIndex} has not indexed yet, which are the newest ones of each session. Sessions take
 * turns to hand over their oldest.
 */
final class IndexBacklog {
    private static final int NONE = OrderSlab.NONE;

    private final SessionOrders bySession;
    /** Each session's newest indexed order plus one, so that an unset entry is NONE. */
    private final IntTable newestIndexed = new IntTable();
    /** A ring of the sessions that may have a backlog: the next one plus one, or 0 for a session outside the ring. */
    private int[] nextSession = {};
    private int lastSession = NONE;
    private int steps;

    IndexBacklog(final SessionOrders bySession) {
        this.bySession = bySession;
    }

    /** How many calls of {@link #step} empty the backlog: one for each order and one for each session in the ring. */
    int steps() {
        return steps;
    }

    void entered(final int session) {
        steps++;
        if (session >= nextSession.length || nextSession[session] == 0) {
            enqueue(session);
        }
    }

    void endedUnindexed() {
        steps--;
    }

    /** Must be called while the order is still among its session's. */
    void endedIndexed(final int session, final int order) {
        if (newestIndexed.get(session) - 1 == order) {
            newestIndexed.set(session, bySession.before(session, order) + 1);
        }
    }

    /** Takes an order out of the backlog, or returns NONE if this step only dropped a session that has none left. */
    int step() {
        steps--;
        final int session = nextSession[lastSession] - 1;
        final int indexed = newestIndexed.get(session) - 1;
        final int order = indexed == NONE ? bySession.oldest(session) : bySession.after(session, indexed);
        if (order == NONE) {
            nextSession[lastSession] = nextSession[session];
            nextSession[session] = 0;
            lastSession = session == lastSession ? NONE : lastSession;
        } else {
            newestIndexed.set(session, order + 1);
            lastSession = session;
        }
        return order;
    }

    private void enqueue(final int session) {
        if (session >= nextSession.length) {
            nextSession = Arrays.copyOf(nextSession, 2 * session + 1);
        }
        steps++;
        final int previous = lastSession == NONE ? session : lastSession;
        nextSession[session] = nextSession[previous];
        nextSession[previous] = session + 1;
        lastSession = session;
    }
}
