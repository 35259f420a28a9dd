package io.everbook.api;

/**
 * The rights that a key can have. TRADER, RISK, MARKET_OPS, SYSTEM, CUSTODY, WITHDRAW, ENROL and PRICES correspond to
 * session roles: a key is authorised for a session only if it has the right for each of the session's roles.
 */
public enum KeyRight {
    /** Authorises sessions that trade. */
    TRADER,
    /** Authorises sessions that manage a firm's accounts and sessions. */
    RISK,
    /** Authorises sessions that operate the market. */
    MARKET_OPS,
    /** Authorises sessions that define participants, sessions and keys. */
    SYSTEM,
    /**
     * Authorises reading the participant's drop copy and outcomes. An operator's key can read those of all
     * participants.
     */
    DROP_COPY,
    /** Authorises reading the status of sites. */
    STATUS,
    /** Authorises sessions of other participants. The key's holder is responsible for authenticating them. */
    GATEWAY,
    /**
     * Authorises reading the whole journal. The key's connections receive records instead of events. This right
     * requires logic version 5.
     */
    JOURNAL,
    /** Authorises the sessions of wallet services. This right requires logic version 7. */
    CUSTODY,
    /** Authorises sessions that request withdrawals and transfers. This right requires logic version 7. */
    WITHDRAW,
    /** Authorises sessions that create retail customers and manage their keys. This right requires logic version 7. */
    ENROL,
    /** Authorises the sessions of price feeds. This right requires logic version 7. */
    PRICES;

    private static final int FIRST_ROLES = 0xF;
    private static final int LATER_ROLES_SHIFT = 4;

    /**
     * {@return the rights that a key needs for a session, as a bit set}
     *
     * @param roles the session's roles, as the bits of the schema's set {@code Roles}.
     */
    public static int ofRoles(final int roles) {
        return roles & FIRST_ROLES | (roles & ~FIRST_ROLES) << LATER_ROLES_SHIFT;
    }

    /** {@return the bit of this right in a key's rights; the lowest eight are the schema's set {@code KeyRights}} */
    public int bit() {
        return 1 << ordinal();
    }

    /**
     * Combines rights into a bit set.
     *
     * @param rights the rights to include.
     * @return the bitwise OR of their bits.
     */
    public static int bits(final KeyRight... rights) {
        int bits = 0;
        for (final KeyRight right : rights) {
            bits |= right.bit();
        }
        return bits;
    }
}
