package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.SiteProcess;

import java.util.Locale;

/** A thread of a site that stops running while the others continue. */
enum StalledThread implements Impairment {
    DRIVER("driver-conductor"),
    CONSENSUS("consensus-module"),
    ARCHIVE("archive-conductor"),
    SERVICE("clustered-service"),
    /** It also runs the watch. */
    INQUIRY("inquiry-"),
    REPLICATION("courier"),
    PROTOCOL("protocol-"),
    SERVICE_WATCH("service-watch"),
    PROBE("leader-probe"),
    /** The conductors of all Aeron clients that have a thread of their own. */
    AERON_CLIENTS("aeron-client"),
    /** It does not exist before the first snapshot that a process takes. */
    SNAPSHOTS("snapshot-follower"),
    JOURNAL_PAGES("everbook-journal-pages");

    private final String partOfName;

    StalledThread(final String partOfName) {
        this.partOfName = partOfName;
    }

    @Override
    public String label() {
        return "thread-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public FaultKind kind() {
        return FaultKind.STALLED_THREAD;
    }

    @Override
    public Runnable impose(final FaultTargets targets, final SiteProcess site) {
        if (site.stall(partOfName) == 0 && this != SNAPSHOTS) {
            throw new RigException(site.name() + " has no thread named " + partOfName);
        }
        return site::resume;
    }
}
