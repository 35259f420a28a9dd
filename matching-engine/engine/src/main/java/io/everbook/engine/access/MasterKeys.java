package io.everbook.engine.access;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;

import java.util.ArrayList;
import java.util.List;

/**
 * Prevents the operator from being locked out. A master key is an operator key that never expires and is authorised for
 * a SYSTEM session. One must always remain, and two personal ones while any command requires dual control.
 */
public final class MasterKeys {
    private final Access access;
    private final Sessions sessions;

    /** Looks at them again with each question. */
    public MasterKeys(final Access access, final Sessions sessions) {
        this.access = access;
        this.sessions = sessions;
    }

    /** Whether two different people hold a master key. */
    public boolean areTwo() {
        return access.keys().count(Operator.PARTICIPANT, this::isMaster) >= 2;
    }

    /** Whether enough master keys remain if a key is removed and its replacement, which may be null, is added. */
    public boolean mayGo(final ParticipantKey key, final ParticipantKey heir) {
        final int left = access.keys().count(Operator.PARTICIPANT, other -> other != key && isMaster(other))
            + (heir != null && isMaster(heir) ? 1 : 0);
        if (access.approvals().isAnyRequired()) {
            return left >= 2;
        }
        return left >= 1 || !isMaster(key) || key.id() != 0 && !access.isConfiguredRevoked(Operator.PARTICIPANT);
    }

    private boolean isMaster(final ParticipantKey key) {
        if (key.participant() != Operator.PARTICIPANT || key.expireTimeNs() != 0) {
            return false;
        }
        for (final Session session : candidates(key)) {
            if (session.hasAnyOf(Role.SYSTEM) && key.opens(session.id(), session.participant(), session.roles())) {
                return true;
            }
        }
        return false;
    }

    private List<Session> candidates(final ParticipantKey key) {
        final List<Session> named = new ArrayList<>();
        key.sessions().forEach(id -> named.add(sessions.find(id)));
        return named.isEmpty() ? sessions.oneOfEachKind() : named;
    }
}
