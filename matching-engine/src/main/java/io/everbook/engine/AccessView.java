package io.everbook.engine;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;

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
}
