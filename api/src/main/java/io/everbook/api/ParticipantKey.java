package io.everbook.api;

import java.util.List;

/**
 * A key as {@link DefineKey} has set it. Immutable, and holds nothing secret.
 *
 * @param id           counts the exchange's keys from 1, and is never given again; 0: that of the configuration.
 * @param participant  whose it is.
 * @param name         of who holds it.
 * @param proof        a public key, or the slow digest of a secret.
 * @param rights       the bits of its {@link KeyRight}s.
 * @param sessions     the only ones that it opens; empty: all.
 * @param networks     from where it is taken, between commas; empty: anywhere.
 * @param expireTimeNs from when on it opens nothing; 0: never.
 */
public record ParticipantKey(
    int id, int participant, String name, String proof, int rights, List<Integer> sessions, String networks,
    long expireTimeNs) {
    /** The name of what the sites' configurations have for a participant, as {@code auth.N}. */
    public static final String CONFIGURED = "auth";

    private static final int CONFIGURED_RIGHTS =
        KeyRight.bits(KeyRight.values()) & ~KeyRight.bits(KeyRight.GATEWAY, KeyRight.JOURNAL);

    /**
     * What the configuration gives a participant: all that is its own, from anywhere, until it is revoked.
     *
     * @param participant its id.
     * @return the key, without its proof.
     */
    public static ParticipantKey configured(final int participant) {
        return new ParticipantKey(0, participant, CONFIGURED, "", CONFIGURED_RIGHTS, List.of(), "", 0);
    }

    /**
     * Whether it has a right.
     *
     * @param right any.
     * @return true if so.
     */
    public boolean has(final KeyRight right) {
        return (rights & right.bit()) != 0;
    }

    /**
     * Whether it opens sessions at all.
     *
     * @return false if it only reads.
     */
    public boolean hasRole() {
        return has(KeyRight.TRADER) || has(KeyRight.RISK) || has(KeyRight.MARKET_OPS) || has(KeyRight.SYSTEM);
    }

    /**
     * Whether its time is over.
     *
     * @param timeNs since the epoch.
     * @return true from its expiry on.
     */
    public boolean isExpired(final long timeNs) {
        return expireTimeNs != 0 && timeNs >= expireTimeNs;
    }

    /**
     * Whether it opens a session.
     *
     * @param session the session's id.
     * @param owner   the session's participant.
     * @param roles   the bits of the session's roles.
     * @return true if so.
     */
    public boolean opens(final int session, final int owner, final int roles) {
        return (owner == participant || has(KeyRight.GATEWAY)) && (roles & ~rights) == 0
            && (sessions.isEmpty() || sessions.contains(session));
    }
}
