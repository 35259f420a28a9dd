package io.everbook.site.generation;

/**
 * Why a site could not be promoted if the quorum were gone now. A status tells the ordinal: add at the end.
 */
public enum PromotionBlocker {
    NONE(""),
    SUPERSEDED("it holds records that the exchange has left behind"),
    EMPTY("it holds no record yet"),
    NO_NUMBER("its id is above 31, or the generations are used up"),
    QUARANTINED("its next sequence is in quarantine"),
    OF_ANOTHER("another site has the right to be promoted"),
    PASSED_ON("it has passed the right to be promoted on"),
    NOBODY_NAMED("the log has given no standby the right to be promoted, which takes logic version 4"),
    DIFFERS("its last record is not that of its source");

    /** What {@code --force} risks. */
    public static final String RISK = "if another site leads or is promoted unheard, two exchanges acknowledge"
        + " orders, and all that one of them did is lost";

    private final String words;

    PromotionBlocker(final String words) {
        this.words = words;
    }

    /** {@return of an ordinal that any build may have told} */
    public static String words(final long ordinal) {
        return ordinal >= 0 && ordinal < values().length ? values()[(int) ordinal].words : "reason " + ordinal;
    }

    /** Whether an operator may take the risk. */
    public boolean yieldsToForce() {
        return this == OF_ANOTHER || this == PASSED_ON || this == NOBODY_NAMED || this == DIFFERS;
    }
}
