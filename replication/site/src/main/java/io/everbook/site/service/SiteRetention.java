package io.everbook.site.service;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.embedded.Retainer;
import io.everbook.embedded.SnapshotFile;
import io.everbook.journal.JournalReader;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Deletes a site's old engine snapshots and journal files, unless a restart needs them.
 *
 * <p>A member restarts from its newest log snapshot, with an engine snapshot at or before that point and the journal
 * after it. While log snapshots fail, engine snapshots continue, so keeping only the newest of them would leave the
 * member unable to start. Called after each engine snapshot, by one thread at a time.
 */
final class SiteRetention {
    private static final Log LOGGER = Log.of(SiteRetention.class);

    private final Retainer retainer;
    private final Path snapshots;
    private final Path journal;
    private final Path cluster;
    private final int keep;

    SiteRetention(final SiteConfig config, final Retainer retainer, final Path journal, final Path snapshots) {
        this.retainer = retainer;
        this.journal = journal;
        this.snapshots = snapshots;
        cluster = config.directory().resolve("cluster");
        keep = config.snapshots().keep();
    }

    void apply(final long timeNs, final boolean isMember) {
        try {
            final List<Path> newestFirst = SnapshotFile.list(snapshots);
            if (newestFirst.size() < keep) {
                return;
            }
            if (!isMember || isCoveredByLogSnapshot(SnapshotFile.sequenceOf(newestFirst.get(keep - 1)))) {
                for (final Path file : newestFirst.subList(keep, newestFirst.size())) {
                    Files.deleteIfExists(file);
                }
                retainer.apply(timeNs);
            } else if (newestFirst.size() > keep + 1) {
                LOGGER.warn("retention is suspended until a log snapshot succeeds: " + newestFirst.size()
                    + " engine snapshots are kept, snapshot.keep is " + keep + "; see the earlier warnings");
            }
        } catch (final IOException | RuntimeException ex) {
            LOGGER.warn("cannot delete old snapshots and journal files; retrying after the next snapshot: " + ex);
        }
    }

    private boolean isCoveredByLogSnapshot(final long sequence) {
        try (RecordingLog log = new RecordingLog(cluster.toFile(), false);
            JournalReader reader = JournalReader.open(journal)) {
            final RecordingLog.Entry newest = log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return newest != null && sequence < reader.seekTime(newest.timestamp + 1);
        }
    }
}
