package io.everbook.embedded;

import io.everbook.api.EverbookException;

/**
 * What of a journal's beginning may be deleted: a file all of whose records are older than a time, once snapshots on
 * the disk cover it and no registered reader needs it
 * ({@link io.everbook.journal.JournalWriter#deleteBelow(long)}).
 *
 * @param keepNs        how long a record is kept at least, in nanoseconds of engine time from the newest record, and of
 *                      the machine's clock, so that no exchange's clock which jumps ahead makes everything old.
 * @param snapshots     how many verified snapshots must cover a record before it may go; as many are kept, older ones
 *                      are deleted. With two, the exchange still opens when the newest is damaged.
 * @param simulatedTime whether the exchange's clock has nothing to do with the machine's; then that isn't asked.
 */
public record Retention(long keepNs, int snapshots, boolean simulatedTime) {
    /**
     * Makes a rule for an exchange that goes by the time of day.
     *
     * @param keepNs    0 or more.
     * @param snapshots 1 or more.
     */
    public Retention(final long keepNs, final int snapshots) {
        this(keepNs, snapshots, false);
    }

    /**
     * Checks the rule.
     *
     * @param keepNs        0 or more.
     * @param snapshots     1 or more.
     * @param simulatedTime as above.
     */
    public Retention {
        if (keepNs < 0 || snapshots < 1) {
            throw new EverbookException(
                "retention needs keepNs of at least 0 and snapshots of at least 1, not " + keepNs + " and "
                + snapshots);
        }
    }
}
