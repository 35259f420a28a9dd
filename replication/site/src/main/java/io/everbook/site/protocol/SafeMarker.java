package io.everbook.site.protocol;

import io.everbook.protocol.SafetyLevel;
import io.everbook.site.generation.SafeMarkCommand;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Advances the safe mark (SAF-1, SAF-2). Every site syncs the record that its own engine waits for, and the leader
 * reports to the log how far enough sites have synced. A site syncs once per mark, so a long wait costs nothing.
 */
final class SafeMarker {
    private static final long MIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RESEND_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SiteView view;
    private final SafeMarkState engine;
    private long safe;
    private long advancedNs;
    private long sentFor;
    private long sentNs;

    SafeMarker(final SiteView view, final long nowNs) {
        this.view = view;
        engine = view.shared.safeMark();
        advancedNs = nowNs;
        sentNs = nowNs;
    }

    /** The mark waits during a fork, because an operator may drop this branch. */
    void update(final boolean isForked) {
        if (safe != engine.sequence()) {
            safe = engine.sequence();
            advancedNs = view.nowNs;
        }
        final long awaited = engine.awaited(view.nowNs - advancedNs);
        // Only a record of this generation proves that the earlier records of a site belong to this history.
        final long needed = Math.max(awaited, view.history().generation().sequence() + 1);
        if (awaited == 0 || view.end.sequence() < needed) {
            return;
        }
        if (view.ports.journal().synced() < needed) {
            view.ports.journal().startSync();
        }
        if (view.ownLeader == view.self && !view.shared.isEnding() && !isForked
            && view.nowNs - sentNs >= (awaited == sentFor ? RESEND_NS : MIN_INTERVAL_NS)) {
            final SafeMarkCommand mark = syncedMark();
            if (mark.sequence() >= needed) {
                view.ports.log().mark(mark);
                sentFor = awaited;
                sentNs = view.nowNs;
            }
        }
    }

    /** A record is safe when it has been synced, and not as soon as it is acknowledged. */
    private SafeMarkCommand syncedMark() {
        final int generation = view.history().number();
        final int holder = view.shared.rightHolder().site();
        final long[] members = view.members.stream().mapToLong(view::syncedBy).sorted().toArray();
        final long onMajority = members[(members.length - 1) / 2];
        return engine.level() == SafetyLevel.DISK
            ? new SafeMarkCommand(generation, onMajority, SafeMarkCommand.DISK_ONLY)
            : new SafeMarkCommand(generation, Math.min(onMajority, onStandby(holder)), holder);
    }

    /**
     * The log still names the last standby after it has left the list or joined the members, and nothing waits for it
     * then. A holder that has missed its migration still counts itself a standby, and could be promoted.
     */
    private long onStandby(final int holder) {
        final List<Integer> standbys = view.standbys();
        if (standbys.isEmpty()) {
            return view.isMember(holder) && !view.positions.hasSeen(holder) ? 0 : Long.MAX_VALUE;
        }
        return standbys.contains(holder) ? view.syncedBy(holder) : 0;
    }
}
