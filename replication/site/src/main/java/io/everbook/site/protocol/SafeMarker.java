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

    void update() {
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
        if (view.ownLeader == view.self && !view.shared.isEnding()
            && view.nowNs - sentNs >= (awaited == sentFor ? RESEND_NS : MIN_INTERVAL_NS)) {
            final SafeMarkCommand mark = mark();
            if (mark.sequence() >= needed) {
                view.ports.log().mark(mark);
                sentFor = awaited;
                sentNs = view.nowNs;
            }
        }
    }

    private SafeMarkCommand mark() {
        final int generation = view.history().number();
        final int holder = view.shared.heir().site();
        if (!view.applies(Safeguard.SYNC_BEFORE_MARK)) {
            return new SafeMarkCommand(generation, view.end.sequence(), holder);
        }
        final long[] members = view.members.stream().mapToLong(this::synced).sorted().toArray();
        final long onMajority = members[(members.length - 1) / 2];
        return engine.level() == SafetyLevel.DISK
            ? new SafeMarkCommand(generation, onMajority, SafeMarkCommand.DISK_ONLY)
            : new SafeMarkCommand(generation, Math.min(onMajority, onStandby(holder)), holder);
    }

    /** The log still names the last standby after an operator has removed it, but nothing waits for it then. */
    private long onStandby(final int holder) {
        final List<Integer> standbys = view.standbys();
        return standbys.isEmpty() ? Long.MAX_VALUE : standbys.stream()
            .filter(id -> id == holder || !view.applies(Safeguard.MARK_OF_RIGHT_HOLDER))
            .mapToLong(this::synced).max().orElse(0);
    }

    private long synced(final int site) {
        return site == view.self ? view.ports.journal().synced() : view.current.stream()
            .filter(peer -> peer.site() == site).mapToLong(peer -> peer.position().synced()).findAny().orElse(0);
    }
}
