package io.everbook.engine.work;

/** The kinds of resumable work. Snapshots store the ordinal, so new kinds go at the end. */
public enum Step {
    /** A taker trades against the book. */
    MATCH,
    /** Triggered stops and released legs go live. */
    ACTIVATE,
    /** Pegged orders are repriced. */
    MOVE_PEGS,
    /** An instrument changes its state, after the auction price is found if an auction ends. */
    CHANGE_STATE,
    /** The orders of an auction trade. */
    UNCROSS,
    /** An indicative price is computed and published. */
    INDICATE,
    /** The price band of a reopening step is checked. */
    CHECK_REOPENING,
    /** The auction of a reopening ends. */
    REOPEN,
    /** Some or all orders of a book are deactivated. */
    SWEEP_BOOK,
    /** Orders that were to end while their instrument was frozen are deactivated. */
    SWEEP_DEFERRED,
    /** The owners of deactivated orders are notified. */
    NOTIFY,
    /** An outage that began while the instrument was frozen halts it. */
    HALT_FOR_OUTAGE,
    /** A policy that failed while the instrument was frozen halts it. */
    HALT_FOR_POLICY,
    /** A job: the orders of a session are deactivated. */
    SWEEP_SESSION,
    /** A job: the orders of an account are deactivated. */
    SWEEP_ACCOUNT,
    /** A job: all reserves are computed by a new risk policy. */
    UPDATE_RESERVES,
    /** A job: a range of instruments enters an outage or moves through a reopening. */
    STEER_INSTRUMENTS,
    /** An extension's mark and index take effect and trigger their stops. */
    APPLY_PRICES,
    /** An extension checks the accounts that have orders in an auction. */
    CHECK_ACCOUNTS,
    /** The orders that keep the price of an auction outside the band are cancelled. */
    CANCEL_OUTSIDE_BAND
}
