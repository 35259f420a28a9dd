package io.everbook.engine.state;

/** The kinds of engine timer. Timers that are due at the same time fire in this order. */
public enum Timer {
    /** The grace period after a disconnect ends, and the session's orders are cancelled (COD-1). */
    GRACE,
    /** The dead man's switch fires, and the session's orders are cancelled (DMS-1). */
    DEAD_MANS_SWITCH,
    /** A session's countdown in an instrument ends (DMS-3). The id is the place of the session's quote. */
    COUNTDOWN,
    /** An instrument moves to its scheduled state (STA-2). */
    SCHEDULE,
    /** An auction publishes its indicative price (AUC-3). */
    INDICATIVE,
    /** A key expires, and its connections end. */
    KEY,
    /** A step of a reopening ends, if its conditions hold (REO-2). */
    REOPENING,
    /** The next held withdrawal expires (WDR-2). There is one such timer, with id 0. */
    WITHDRAWAL,

    /** An instrument moves towards the state of its calendar (CAL-3). */
    CALENDAR,
    /** The stops of an instrument are tested against its extension's prices (WRK-4). */
    PRICES;

    private static final Timer[] ALL = values();

    /** Returns the key of this timer for a session or instrument id. */
    public long of(final int id) {
        return (long) ordinal() << 32 | id;
    }

    /** {@return the kind of timer that a key encodes} */
    public static Timer ofKey(final long key) {
        return ALL[(int) (key >>> 32)];
    }

    /** {@return the session or instrument id that a key encodes} */
    public static int idOfKey(final long key) {
        return (int) key;
    }
}
