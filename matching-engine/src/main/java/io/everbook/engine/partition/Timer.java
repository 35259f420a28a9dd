package io.everbook.engine.partition;

/**
 * The kinds of engine timer. Timers that are due at the same time fire in this order.
 */
public enum Timer {
    /** A session's orders end, since its connection is gone for too long (COD-1). */
    GRACE,
    /** A session's orders end, since it did not say otherwise in time (DMS-1). */
    DEAD_MANS_SWITCH,
    /** An instrument moves to its scheduled state (STA-2). */
    SCHEDULE,
    /** An auction tells its indicative price (AUC-3). */
    INDICATIVE,
    /** A key expires, and its connections end. */
    KEY,
    /** A step of a reopening ends, if its conditions hold (REO-2). */
    REOPENING;

    private static final Timer[] ALL = values();

    /** The key among due times of this timer of a session or an instrument. */
    public long of(final int id) {
        return (long) ordinal() << 32 | id;
    }

    /** {@return the timer that a key among due times is of} */
    public static Timer ofKey(final long key) {
        return ALL[(int) (key >>> 32)];
    }

    /** {@return the session or the instrument that the key is of} */
    public static int idOfKey(final long key) {
        return (int) key;
    }
}
