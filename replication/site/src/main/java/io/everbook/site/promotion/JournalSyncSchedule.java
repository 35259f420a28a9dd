package io.everbook.site.promotion;

import io.everbook.site.replication.Beacon;
import io.everbook.site.state.Roster;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the journal as near to the disk as a generation that may begin here needs it: a standby's always, and that of
 * every site which is called to a planned move. The thread of {@code SiteRoleAgent}, but for {@link #told}.
 */
public final class JournalSyncSchedule {
    /** A standby may be promoted at any moment. */
    static final long OF_A_STANDBY_NS = TimeUnit.SECONDS.toNanos(1);
    /** Members are spared it otherwise: their writer would have to fault in again the pages that were made ready. */
    static final long BEFORE_A_MOVE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A former member has much to force, and the new ones may need the same disks and processors first. */
    static final long AFTER_A_MOVE_NS = TimeUnit.SECONDS.toNanos(5);

    private final int self;
    private final Supplier<Stream<Beacon>> peers;
    private final Forcing forcing;
    private long lookedNs = System.nanoTime();
    private long restsUntilNs = lookedNs;
    private volatile int called;

    JournalSyncSchedule(final int self, final Supplier<Stream<Beacon>> peers, final Forcing forcing) {
        this.self = self;
        this.peers = peers;
        this.forcing = forcing;
    }

    /** Has those sites get ready for a move, a bit for each; 0: none. */
    public void call(final int sites) {
        called = sites;
    }

    /** A generation has begun. */
    public void rest(final long nowNs) {
        restsUntilNs = nowNs + AFTER_A_MOVE_NS;
    }

    /** Syncs the journal if a sync is due. */
    public void poll(final long nowNs, final boolean isStandby) {
        if (nowNs - lookedNs > BEFORE_A_MOVE_NS) {
            lookedNs = nowNs;
            if (isCalled()) {
                forcing.poll(nowNs, BEFORE_A_MOVE_NS);
            } else if (isStandby && nowNs - restsUntilNs >= 0) {
                forcing.poll(nowNs, OF_A_STANDBY_NS);
            }
        }
    }

    /** What this site's beacon says of it. */
    public Beacon.Muster told() {
        return new Beacon.Muster(called, forcing.forced());
    }

    private boolean isCalled() {
        return (peers.get().mapToInt(each -> each.muster().called()).reduce(called, (a, b) -> a | b)
            & Roster.bit(self)) != 0;
    }
}
