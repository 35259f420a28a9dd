package io.everbook.console;

import io.everbook.site.MoneyStatus;
import io.everbook.site.PeerStatus;

import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What the page shows of the means of recovery. An age is measured by the clock of the site that reports it. A value is
 * null if no responding site reports it.
 */
record RecoveryView(Long backupAgeMs, Long backupSequence, Long drillAgeMs, String drillSite, MoneyStatus money) {
    private static final String BACKUP_MS = "backupMs";

    static RecoveryView of(final ClusterView cluster) {
        final Optional<PeerStatus> backup = newest(cluster, BACKUP_MS);
        final Optional<PeerStatus> drill = newest(cluster, PeerStatus.PROVEN);
        return new RecoveryView(backup.map(status -> ageMs(status, BACKUP_MS)).orElse(null),
            backup.map(status -> status.figures().get("backupSequence")).orElse(null),
            drill.map(status -> ageMs(status, PeerStatus.PROVEN)).orElse(null),
            drill.map(PeerStatus::name).orElse(null), cluster.leader().map(PeerStatus::money).orElse(null));
    }

    static Long ageMs(final PeerStatus status, final String figure) {
        final long atMs = ClusterView.figure(status, figure);
        return atMs == 0 ? null : Math.max(0, TimeUnit.NANOSECONDS.toMillis(status.wallNs()) - atMs);
    }

    private static Optional<PeerStatus> newest(final ClusterView cluster, final String figure) {
        return cluster.answers().values().stream().filter(status -> ClusterView.figure(status, figure) > 0)
            .max(Comparator.comparingLong(status -> ClusterView.figure(status, figure)));
    }
}
