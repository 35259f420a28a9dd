package io.everbook.engine;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;

import java.util.List;

/**
 * The authentication and authorisation data that the log had defined at one sequence. It is immutable, so any thread
 * may keep and read it. It omits retail customers (ENR-1), whom only gateways authenticate.
 *
 * @param firms all participants.
 * @param seats all sessions.
 * @param keys all keys that are not revoked, including expired keys.
 * @param approvals the template ids of the commands that require dual control.
 */
public record AccessView(List<Firm> firms, List<Seat> seats, List<ParticipantKey> keys, List<Integer> approvals) {
    /** The view before logic version 3, when only the sites' configurations control access. */
    public static final AccessView NONE = new AccessView(List.of(), List.of(), List.of(), List.of());

    /**
     * A participant.
     *
     * @param participant the participant id.
     * @param isConfiguredRevoked whether its credentials in the sites' configurations are revoked.
     * @param quota the limits on its use of the sites.
     */
    public record Firm(int participant, boolean isConfiguredRevoked, Quota quota) {
    }

    /**
     * A session.
     *
     * @param session the session id.
     * @param participant the participant that owns the session.
     * @param roles the session's roles as a bit set.
     */
    public record Seat(int session, int participant, int roles) {
    }
}
