package io.everbook.embedded;

import io.everbook.api.EverbookException;

/**
 * The rule for deleting old journal files. A file is deleted when all its records are old enough, enough verified
 * snapshots cover it, and every registered reader has processed it
 * ({@link io.everbook.journal.JournalWriter#deleteBelow(long)}).
 *
 * @param keepNs the minimum age of a record in nanoseconds. It must hold both in engine time and by the system clock,
 *     so that a forward jump of the exchange's clock cannot expire the whole journal.
 * @param snapshots the number of verified snapshots that must cover a record. That many are kept, and older ones are
 *     deleted. With two, the exchange still recovers if the newest is damaged.
 * @param simulatedTime whether the exchange's clock is unrelated to the system clock, which is then ignored.
 */
public record Retention(long keepNs, int snapshots, boolean simulatedTime) {
    /**
     * Creates a rule for an exchange that runs in real time.
     *
     * @param keepNs the minimum age of a record in nanoseconds, at least 0.
     * @param snapshots the number of snapshots that must cover a record, at least 1.
     * @throws EverbookException if a value is out of range.
     */
    public Retention(final long keepNs, final int snapshots) {
        this(keepNs, snapshots, false);
    }

    /**
     * Creates a rule.
     *
     * @param keepNs the minimum age of a record in nanoseconds, at least 0.
     * @param snapshots the number of snapshots that must cover a record, at least 1.
     * @param simulatedTime whether to ignore the system clock.
     * @throws EverbookException if a value is out of range.
     */
    public Retention {
        if (keepNs < 0 || snapshots < 1) {
            throw new EverbookException(
                "retention needs keepNs of at least 0 and snapshots of at least 1, not " + keepNs + " and "
                + snapshots);
        }
    }
}
