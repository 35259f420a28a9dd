package io.everbook.site.generation;

/**
 * The reasons why a site could not be promoted if the quorum were lost. The status carries the ordinal, so add new
 * constants at the end.
 */
public enum PromotionBlocker {
    NONE(""),
    SUPERSEDED("it holds records that are no longer part of the exchange's history"),
    EMPTY("it holds no record yet"),
    NO_NUMBER("its id is above 31, or no generation number is left"),
    QUARANTINED("its next sequence is in quarantine"),
    OF_ANOTHER("another site holds the promotion right"),
    PASSED_ON("it has passed the promotion right to another site"),
    NOBODY_NAMED("no standby has been given the promotion right, which requires logic version 4"),
    DIFFERS("its last record differs from that of its source"),
    LACKS_SAFE_RECORDS("it lacks records below the safe mark, so withdrawals in them may have been paid"),
    NOT_AWAITED("the safety level is DISK, so withdrawals are released without waiting for this site"),
    LOST_RECORDS("its directory was empty or restored, and it has not caught up with a leader since");

    /** What {@code --force} risks. */
    public static final String RISK = "if an unreachable site is the leader or is also promoted, two exchanges"
        + " acknowledge orders (split brain), and everything that one of them decides is lost";

    /** What {@code --force} risks if a site may lack safe records. */
    public static final String MONEY_RISK = "a withdrawal that was paid can be missing from the promoted site, so that"
        + " its account ends in debt";

    private final String words;

    PromotionBlocker(final String words) {
        this.words = words;
    }

    /** {@return the description of an ordinal, which may come from a newer build} */
    public static String words(final long ordinal) {
        return ordinal >= 0 && ordinal < values().length ? values()[(int) ordinal].words : "reason " + ordinal;
    }

    /** Whether an operator may take the risk. */
    public boolean yieldsToForce() {
        return this == OF_ANOTHER || this == PASSED_ON || this == NOBODY_NAMED || this == DIFFERS
            || concernsMoney();
    }

    /** What an operator risks who overrides it. */
    public String risk() {
        return concernsMoney() ? MONEY_RISK : RISK + ". Also, " + MONEY_RISK;
    }

    private boolean concernsMoney() {
        return this == LACKS_SAFE_RECORDS || this == NOT_AWAITED || this == LOST_RECORDS;
    }
}
