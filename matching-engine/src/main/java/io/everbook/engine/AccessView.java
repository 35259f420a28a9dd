package io.everbook.engine;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.access.Access;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.session.Session;

import java.util.Arrays;
import java.util.List;

/**
 * Who may come in, as the log had it at one sequence. Immutable, so that any thread may keep it.
 *
 * @param firms     every participant.
 * @param seats     every session.
 * @param keys      all that are not revoked, expired ones too.
 * @param approvals the templates of the commands that take two persons.
 */
public record AccessView(List<Firm> firms, List<Seat> seats, List<ParticipantKey> keys, List<Integer> approvals) {
    /** Before logic version 3, while the sites' configurations alone say who comes in. */
    public static final AccessView NONE = new AccessView(List.of(), List.of(), List.of(), List.of());

    /**
     * A participant.
     *
     * @param participant         its id.
     * @param isConfiguredRevoked whether its line in the sites' configurations opens nothing any more.
     * @param quota               what it may ask of the sites.
     */
    public record Firm(int participant, boolean isConfiguredRevoked, Quota quota) {
    }

    /**
     * A session.
     *
     * @param session     its id.
     * @param participant whose it is.
     * @param roles       their bits.
     */
    public record Seat(int session, int participant, int roles) {
    }

    static AccessView of(final EngineState state) {
        final Access access = state.access();
        final Firm[] firms = new Firm[state.participants().count()];
        final Seat[] seats = new Seat[state.sessions().count()];
        Arrays.setAll(firms, i -> firm(access, state.participants().at(i)));
        Arrays.setAll(seats, i -> seat(state.sessions().at(i)));
        return new AccessView(
            List.of(firms), List.of(seats), List.copyOf(access.keys().all()), access.approvals().required());
    }

    private static Firm firm(final Access access, final int participant) {
        return new Firm(participant, access.isConfiguredRevoked(participant), access.quota(participant));
    }

    private static Seat seat(final Session session) {
        return new Seat(session.id(), session.participant(), session.roles());
    }
}
