package io.everbook.testkit.verify.check;

/** The invariants that every run on real sites checks. They are described in {@code docs/internals/testing.md}. */
public enum Invariant {
    /** Every acknowledged command is in each surviving site's journal exactly once. */
    I1,
    /** Every journal is a byte-identical prefix of the longest, and its checksums are chained. */
    I2,
    /** Apart from internal records, a journal contains only commands that a client sent. */
    I3,
    /** Sequences have no gaps or duplicates, and record timestamps never decrease. */
    I4,
    /** Acknowledged and committed positions never decrease. */
    I5,
    /** Each sequence and session has one writer, epochs never decrease, and responses come only from the log. */
    I6,
    /** A failed command is absent, and a command in doubt is resolved as applied once or not applied. */
    I7,
    /** A resend changes nothing and returns the original result. */
    I8,
    /** A command that was acknowledged before another was sent has the lower sequence. */
    I9,
    /** No acknowledged command is lost, and the sites respond within the limit after every fault. */
    I10,
    /** A replay from the first record or from any snapshot gives the same full hash at the same sequence. */
    I11,
    /** A decided command has one terminal response; a reject leaves the business hash as it was. */
    I21,
    /** Instruments' states follow from the commands that change them, through every failover. */
    I22,
    /** Clients receive exactly the events in the journal, each once and in order. */
    I23,
    /** No outage exceeds the limit while a majority of sites can reach each other and the clients. */
    I28,
    /** Every error in a site's log is explained by an injected fault. */
    SITE_LOGS,
    /** Faults were injected and recovered from, no site exited unexpectedly, and no command stayed open. */
    RUN;

    /** {@return whether this is a numbered invariant rather than a condition of the run itself} */
    public boolean isNumbered() {
        return this != SITE_LOGS && this != RUN;
    }
}
