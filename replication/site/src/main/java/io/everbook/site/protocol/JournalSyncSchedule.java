package io.everbook.site.protocol;

import java.util.concurrent.TimeUnit;

/**
 * Schedules syncs of a journal from which a generation may start: always on a standby, and on any site during a planned
 * migration.
 */
final class JournalSyncSchedule {
    private static final long STANDBY_NS = TimeUnit.SECONDS.toNanos(1);
    /** Members sync only when they must, because their writer then has to fault its prepared pages in again. */
    private static final long MOVE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The new members may need the same disks and CPUs first. */
    private static final long AFTER_A_MOVE_NS = TimeUnit.SECONDS.toNanos(5);

    private final SiteView view;
    private long syncedNs;
    private long restsUntilNs;
    private boolean isMoving;

    JournalSyncSchedule(final SiteView view) {
        this.view = view;
    }

    void start() {
        syncedNs = view.nowNs;
        restsUntilNs = view.nowNs;
    }

    void onNewGeneration() {
        restsUntilNs = view.nowNs + AFTER_A_MOVE_NS;
    }

    void update(final int calledHere) {
        int called = calledHere;
        for (final Beacon peer : view.current) {
            called |= peer.called();
        }
        isMoving = (called & SiteIds.bit(view.self)) != 0 || called != 0 && view.isMember(view.self);
        final long sinceNs = view.nowNs - syncedNs;
        if (view.shared.handOver() != null || isMoving && sinceNs >= MOVE_NS
            || view.shared.state().copies() && sinceNs >= STANDBY_NS && view.nowNs - restsUntilNs >= 0) {
            syncedNs = view.nowNs;
            view.ports.journal().startSync();
        }
    }

    boolean isMoving() {
        return isMoving;
    }

    /** Whether a majority of the members has one of this site's records on disk. */
    boolean isOnMajority(final long sequence) {
        return view.isMajority((int) view.members.stream().filter(id -> view.syncedBy(id) >= sequence).count());
    }

    /** The same without comparing checksums, which a site that lags behind the members cannot do. */
    boolean isReportedByMajority(final long sequence) {
        return view.isMajority(view.countMembers(peer -> peer.position().synced() >= sequence)
            + (view.isMember(view.self) && view.ports.journal().synced() >= sequence ? 1 : 0));
    }
}
