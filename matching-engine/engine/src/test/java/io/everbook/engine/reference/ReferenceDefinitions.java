package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

/**
 * Participants, sessions, limits and the logic version, as commands set them.
 */
final class ReferenceDefinitions {
    private final ReferenceState state;

    ReferenceDefinitions(final ReferenceState state) {
        this.state = state;
    }

    Outcome participant(final CommandBytes c) {
        final int participant = c.i32(48);
        if (participant <= 0) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        if (state.participants.contains(participant)) {
            return Outcome.rejected(Reason.ALREADY_DEFINED);
        }
        if (state.participants.size() == state.inForce.of(ReferenceLimits.PARTICIPANTS)) {
            return Outcome.rejected(Reason.TOO_MANY);
        }
        state.participants.add(participant);
        state.answer("ParticipantDefined").with("participant", participant);
        return Outcome.accepted(0);
    }

    Outcome session(final CommandBytes c) {
        final ReferenceSession session = new ReferenceSession(c.i32(48), c.i32(52), c.i32(56), c.u8(60));
        final Reason reason = sessionReason(session);
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        state.sessions.put(session.id, session);
        state.answer("SessionDefined").with("newSession", session.id).with("participant", session.participant)
            .with("window", session.window).with("roles", session.roles);
        return Outcome.accepted(0);
    }

    private Reason sessionReason(final ReferenceSession session) {
        if (session.id <= 0 || session.participant <= 0
            || session.window < 1 || session.window > 4096 || Integer.bitCount(session.window) != 1
            || session.roles == 0) {
            return Reason.INVALID_FIELD;
        }
        if (session.hasAny(ReferenceSession.CUSTODY) && session.hasAny(~ReferenceSession.CUSTODY)
            || session.hasAny(ReferenceSession.ENROL) && session.hasAny(~ReferenceSession.ENROL)
            || session.hasAny(ReferenceSession.PRICES) && session.hasAny(~ReferenceSession.PRICES)) {
            return Reason.INVALID_COMBINATION;
        }
        if (state.sessions.containsKey(session.id)) {
            return Reason.ALREADY_DEFINED;
        }
        if (!state.participants.contains(session.participant)) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        return state.sessions.size() == state.inForce.of(ReferenceLimits.SESSIONS) ? Reason.TOO_MANY : Reason.NONE;
    }

    Outcome limits(final CommandBytes c) {
        final Reason reason = state.inForce.raise(c, state.isBounded());
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        state.answer("CommandAccepted").with("commandTemplate", c.template());
        return Outcome.accepted(0);
    }

    Outcome logicVersion(final CommandBytes c, final ReferencePhases phases) {
        final int version = c.i32(48);
        if (state.logicVersion >= 7 && version >= 2 && version <= state.logicVersion) {
            state.answer("LogicVersionChanged").with("logicVersion", state.logicVersion);
            return Outcome.accepted(0);
        }
        if (version != state.logicVersion + 1) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        if (state.voting < 1 || state.siteVersions.size() < state.voting
            || state.siteVersions.values().stream().anyMatch(known -> known < version)) {
            return Outcome.rejected(Reason.LOGIC_VERSION_UNSUPPORTED);
        }
        state.logicVersion = version;
        if (version == 8) {
            phases.endOldCalls();
        }
        state.instruments.values().stream()
            .filter(i -> version == 9 && i.mostParts == ReferenceCounts.MOST_PARTS && i.mostParked == Integer.MAX_VALUE)
            .forEach(i -> ReferenceCounts.begin(state, i));
        state.answer("LogicVersionChanged").with("logicVersion", version);
        return Outcome.accepted(0);
    }
}
