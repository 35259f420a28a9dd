package io.everbook.site;

import io.everbook.api.EverbookException;

/**
 * The schedule and retention of a site's snapshots. The configuration keys are {@code snapshot.<name>}.
 *
 * @param intervalMs the interval in milliseconds; snapshots are taken when the clock passes a multiple of it. With 0
 *     they are taken only on an operator's request.
 * @param keep the number of engine and log snapshots to keep. The log is purged up to the oldest of them.
 * @param share deprecated, because every site writes its own snapshots. False makes true the default of
 *     {@link SiteConfig#verifySnapshots}.
 */
public record SnapshotRule(long intervalMs, int keep, boolean share) {
    /** The default: one snapshot per hour, of which the last three are kept. */
    public static final SnapshotRule DEFAULT = new SnapshotRule(3_600_000, 3);

    private static final long INTERVAL_MIN_MS = 1_000;

    /**
     * Validates the rule.
     *
     * @param intervalMs 0, or at least 1,000.
     * @param keep at least 2, because the newest snapshot may be damaged.
     * @param share deprecated.
     * @throws EverbookException if a value is out of range.
     */
    public SnapshotRule {
        if (intervalMs != 0 && intervalMs < INTERVAL_MIN_MS || keep < 2) {
            throw new EverbookException("snapshot.interval=" + intervalMs + " must be 0 or at least " + INTERVAL_MIN_MS
                + ", and snapshot.keep=" + keep + " must be at least 2");
        }
    }

    /**
     * Creates a rule.
     *
     * @param intervalMs 0, or at least 1,000.
     * @param keep at least 2.
     * @throws EverbookException if a value is out of range.
     */
    public SnapshotRule(final long intervalMs, final int keep) {
        this(intervalMs, keep, true);
    }
}
