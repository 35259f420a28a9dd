package io.everbook.testkit.verify.fault;

import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.process.SiteProcess;

import java.util.Locale;

/** A disk on which every write hangs. If a site has only one disk, both constants stall that disk. */
enum StalledDisk implements Impairment {
    /** The disk with the Raft log, and with everything else except the journal. */
    LOG,
    /** The disk with the journal. */
    JOURNAL;

    @Override
    public String label() {
        return "disk-" + name().toLowerCase(Locale.ROOT);
    }

    @Override
    public FaultKind kind() {
        return FaultKind.STALLED_DISK;
    }

    @Override
    public Runnable impose(final FaultTargets targets, final SiteProcess site) {
        final LoopDisk disk = this == LOG ? targets.disk(site) : targets.journalDisk(site);
        disk.freeze();
        return disk::thaw;
    }
}
