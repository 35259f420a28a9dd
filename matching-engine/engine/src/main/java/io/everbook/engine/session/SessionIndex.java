package io.everbook.engine.session;

import io.everbook.engine.table.Groups;

/**
 * Finds sessions by their properties without a scan. Sessions report their changes to it. It is derived from the
 * sessions and is not part of the hash or the snapshot.
 */
final class SessionIndex {
    /** The only group of {@link #inGrace}. */
    static final long ALL = 1;

    final Groups byConnection = new Groups();
    final Groups byAccount = new Groups();
    final Groups inGrace = new Groups();
    /** Logged-on sessions with the TRADER role, by participant. */
    final Groups traders = new Groups();

    void onConnection(final Session session, final long before, final long now) {
        move(byConnection, session, before, now);
        if (session.hasAnyOf(Role.TRADER)) {
            move(traders, session, before == 0 ? 0 : session.participant(), now == 0 ? 0 : session.participant());
        }
    }

    void onAccount(final Session session, final int before, final int now) {
        move(byAccount, session, before, now);
    }

    void onGrace(final Session session, final long beforeNs, final long nowNs) {
        move(inGrace, session, beforeNs == 0 ? 0 : ALL, nowNs == 0 ? 0 : ALL);
    }

    /** 0 stands for no group. */
    private static void move(final Groups groups, final Session session, final long from, final long to) {
        if (from != 0) {
            groups.remove(from, session.slot());
        }
        if (to != 0) {
            groups.add(to, session.slot());
        }
    }
}
