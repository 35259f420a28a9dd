package io.everbook.api;

import java.util.List;

/**
 * A participant's authentication key, as defined by {@link DefineKey}. It is immutable and contains no secret.
 *
 * @param id the key's number, which starts at 1 and is never reused; 0 for a key from the site configuration.
 * @param participant the id of the owning participant.
 * @param name the name of the key's holder.
 * @param proof a public key, or the PBKDF2 digest of a secret.
 * @param rights the bit set of the key's {@link KeyRight}s.
 * @param sessions the sessions to which the key is restricted; empty for no restriction.
 * @param networks the comma-separated source networks from which the key is accepted; empty for no restriction.
 * @param expireTimeNs the expiry time in nanoseconds since the Unix epoch, or 0 for no expiry.
 */
public record ParticipantKey(
    int id, int participant, String name, String proof, int rights, List<Integer> sessions, String networks,
    long expireTimeNs) {
    /** The name of the key that the site configuration defines for a participant with {@code auth.N}. */
    public static final String CONFIGURED = "auth";

    private static final int CONFIGURED_RIGHTS =
        KeyRight.bits(KeyRight.values()) & ~KeyRight.bits(KeyRight.GATEWAY, KeyRight.JOURNAL);

    /**
     * Returns the key that the site configuration gives a participant. It is authorised for everything that belongs to
     * the participant, from any address, until it is revoked.
     *
     * @param participant the participant id.
     * @return the key, without its proof.
     */
    public static ParticipantKey configured(final int participant) {
        return new ParticipantKey(0, participant, CONFIGURED, "", CONFIGURED_RIGHTS, List.of(), "", 0);
    }

    /**
     * {@return whether the key has the given right}
     *
     * @param right the right to check.
     */
    public boolean has(final KeyRight right) {
        return (rights & right.bit()) != 0;
    }

    /** {@return true if the key has any session role, and false if it is read-only} */
    public boolean hasRole() {
        return has(KeyRight.TRADER) || has(KeyRight.RISK) || has(KeyRight.MARKET_OPS) || has(KeyRight.SYSTEM)
            || has(KeyRight.CUSTODY) || has(KeyRight.WITHDRAW) || has(KeyRight.ENROL) || has(KeyRight.PRICES);
    }

    /**
     * {@return whether the given time is at or after the key's expiry time}
     *
     * @param timeNs the time in nanoseconds since the Unix epoch.
     */
    public boolean isExpired(final long timeNs) {
        return expireTimeNs != 0 && timeNs >= expireTimeNs;
    }

    /**
     * {@return whether the key is authorised for a session}
     *
     * @param session the session's id.
     * @param owner the session's participant.
     * @param roles the bits of the session's roles.
     */
    public boolean opens(final int session, final int owner, final int roles) {
        return (owner == participant || has(KeyRight.GATEWAY)) && (KeyRight.ofRoles(roles) & ~rights) == 0
            && (sessions.isEmpty() || sessions.contains(session));
    }
}
