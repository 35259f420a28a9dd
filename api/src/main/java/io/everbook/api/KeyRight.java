package io.everbook.api;

/**
 * What a key opens. The first four are the roles of sessions: a key opens a session only if it has all of its roles.
 */
public enum KeyRight {
    /** Sessions that trade. */
    TRADER,
    /** Sessions that govern a firm's accounts and sessions. */
    RISK,
    /** Sessions that run the market. */
    MARKET_OPS,
    /** Sessions that define participants, sessions and keys. */
    SYSTEM,
    /** Its participant's drop copy and outcomes; with a key of the operator, everybody's. */
    DROP_COPY,
    /** The status of sites. */
    STATUS,
    /** Sessions of other participants too, whose owners have proved themselves to its holder. */
    GATEWAY,
    /** Every record of the journal, which its connections get in place of events; needs logic version 5. */
    JOURNAL;

    /** {@return its bit in the schema's set KeyRights} */
    public int bit() {
        return 1 << ordinal();
    }

    /**
     * Makes a set.
     *
     * @param rights any.
     * @return their bits.
     */
    public static int bits(final KeyRight... rights) {
        int bits = 0;
        for (final KeyRight right : rights) {
            bits |= right.bit();
        }
        return bits;
    }
}
