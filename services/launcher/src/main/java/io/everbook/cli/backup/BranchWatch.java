package io.everbook.cli.backup;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Checks for a writer that a restore without options would return its records. Listing a target takes long, so writers
 * announce a branch that may be new in {@link PointLog#heads}, and list the target only after such an announcement.
 */
final class BranchWatch {
    /** Finds a branch that was not announced, such as one that an older release has stored. */
    private static final long CHECK_INTERVAL_MS = TimeUnit.HOURS.toMillis(1);

    private final ObjectStore store;
    private final Source source;
    private final PointLog heads;
    private long lastHead;
    /** Whether another writer has announced a record that the journal lacks, and this one has not responded. */
    private boolean isContested;
    private Point checked;
    private long listedMs;
    private boolean isListingDue;
    private BranchException refusal;

    BranchWatch(final ObjectStore store, final Source source) {
        this.store = store;
        this.source = source;
        heads = PointLog.heads(store);
    }

    /** Returns why a restore without options would not return the last stored record, or null if it would. */
    BranchException check(final Point stored, final long nowMs) {
        final boolean hasGrown = !stored.equals(checked);
        final boolean isNew = checked == null || hasGrown
            && (checked.generation() != stored.generation() || !source.holds(checked.sequence(), checked.checksum()));
        if (!isNew) {
            readHeads();
        }
        if (isNew || isContested && hasGrown) {
            lastHead = heads.append(List.of(stored));
            isContested = false;
            isListingDue = true;
        }
        if (isListingDue || refusal != null && hasGrown || Math.abs(nowMs - listedMs) >= CHECK_INTERVAL_MS) {
            refusal = new Branches(store).unlessDefaultHolds(stored);
            listedMs = nowMs;
            isListingDue = false;
        }
        checked = stored;
        return refusal;
    }

    private void readHeads() {
        for (List<Point> head = heads.read(lastHead + 1); head != null; head = heads.read(lastHead + 1)) {
            isContested = head.stream().anyMatch(each -> !source.holds(each.sequence(), each.checksum()));
            isListingDue |= isContested || refusal != null;
            lastHead++;
        }
    }
}
