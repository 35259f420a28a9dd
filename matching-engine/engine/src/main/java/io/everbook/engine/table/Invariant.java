package io.everbook.engine.table;

/**
 * Assertions that are always enabled. A failure indicates a bug in the engine or its caller, never an invalid command.
 */
public final class Invariant {
    private Invariant() {
    }

    /**
     * Requires two values to be equal.
     *
     * @param actual the value found.
     * @throws IllegalStateException if they differ.
     */
    public static void equal(final String what, final long expected, final long actual) {
        if (expected != actual) {
            throw new IllegalStateException(what + ": expected " + expected + ", is " + actual);
        }
    }

    /**
     * Requires a value to reach a minimum.
     *
     * @param actual the value found.
     * @throws IllegalStateException if it is smaller.
     */
    public static void atLeast(final String what, final long least, final long actual) {
        if (actual < least) {
            throw new IllegalStateException(what + ": at least " + least + ", is " + actual);
        }
    }

    /**
     * Requires a condition to hold.
     *
     * @param value a value for the error message.
     * @throws IllegalStateException if it does not hold.
     */
    public static void that(final boolean holds, final String what, final long value) {
        if (!holds) {
            throw new IllegalStateException(what + ": " + value);
        }
    }
}
