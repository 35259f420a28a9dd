package io.everbook.gateway.state;

import io.everbook.engine.Genesis;
import io.everbook.engine.VenueView;
import io.everbook.engine.session.Role;
import org.agrona.collections.Int2IntHashMap;

/**
 * Decides whose orders and messages a gateway keeps. Besides its group's sessions, those are all that can act on other
 * participants, because their commands and orders concern the group too. It is used only by the gateway's thread.
 */
final class TrackedSessions {
    private static final int UNKNOWN = -1;

    /** 1 for a tracked session and 0 for another. A session's participant and roles never change. */
    private final Int2IntHashMap decided = new Int2IntHashMap(UNKNOWN);
    private final ParticipantGroup group;
    private final boolean isAll;
    private final VenueView view;

    TrackedSessions(final ParticipantGroup group, final VenueView view) {
        this.group = group;
        this.view = view;
        isAll = group.isAll();
    }

    boolean contains(final int session) {
        final int known = isAll ? 1 : decided.get(session);
        return known == UNKNOWN ? decide(session) : known == 1;
    }

    private boolean decide(final int session) {
        final VenueView.SessionTerms terms = view.session(session);
        if (terms == null) {
            return true;
        }
        final boolean isTracked = terms.roles() != Role.TRADER || terms.participant() == Genesis.OPERATOR_PARTICIPANT
            || group.contains(terms.participant());
        decided.put(session, isTracked ? 1 : 0);
        return isTracked;
    }
}
