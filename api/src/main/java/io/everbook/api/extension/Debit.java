package io.everbook.api.extension;

/** A use of money that an extension can veto (rule EXT-9). */
public enum Debit {
    /** An order in an instrument of the risk policy reserves it. */
    ORDER,
    /** It moves to another account. */
    TRANSFER,
    /** It is to leave the exchange, by a withdrawal or a negative balance correction. */
    WITHDRAWAL,
    /** A withdrawal is committed. Its amount is already held, and so is not part of the available balance. */
    COMMIT
}
