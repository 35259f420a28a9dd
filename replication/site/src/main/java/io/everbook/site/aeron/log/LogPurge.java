package io.everbook.site.aeron.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.site.state.DeletedLog;

import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Purges whole segments of the log up to the oldest retained snapshot, and the recordings of older snapshots. The
 * remaining log always starts at or before a retained snapshot, so a site can also start from an older snapshot if an
 * operator invalidates the newest.
 *
 * <p>Entries in Aeron's recording log are left unchanged. Aeron 1.51.0 can invalidate them
 * ({@code VALIDATE_RECORDING_LOG}), but confuses an entry's index on disk with its index in memory. On a site that has
 * caught up past an older snapshot it invalidates terms instead, and a leader without those terms makes followers
 * truncate committed entries ({@code TermHistoryTest}).
 *
 * <p>A site whose log ends before the purged position must be rebuilt with {@code site --seed-from}. Not thread safe;
 * the owner supplies the archive session.
 */
public final class LogPurge {
    private final File cluster;
    private final int keep;
    private final DeletedLog deleted;

    /** Creates a purge that keeps {@code keep} snapshots, and records what it removes in {@code deleted}. */
    public LogPurge(final Path siteDirectory, final int keep, final DeletedLog deleted) {
        cluster = siteDirectory.resolve("cluster").toFile();
        this.keep = keep;
        this.deleted = deleted;
    }

    /**
     * Purges the segments and snapshots that are no longer needed.
     *
     * @return the position that the log begins at from now on.
     */
    long run(final AeronArchive archive) {
        try (RecordingLog log = new RecordingLog(cluster, false)) {
            final long recordingId = log.findLastTermRecordingId();
            if (recordingId < 0) {
                return 0;
            }
            final List<RecordingLog.Entry> snapshots = log.entries().stream()
                .filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT).toList();
            final long oldest = oldestKept(snapshots);
            purgeLog(archive, recordingId, oldest);
            final Set<Long> present = recordings(archive);
            for (final RecordingLog.Entry entry : snapshots) {
                if (entry.logPosition < oldest && present.remove(entry.recordingId)) {
                    archive.purgeRecording(entry.recordingId);
                }
            }
            return archive.getStartPosition(recordingId);
        }
    }

    /** The position of the oldest snapshot that is kept; 0 where there are too few. */
    private long oldestKept(final List<RecordingLog.Entry> snapshots) {
        final List<RecordingLog.Entry> newest = snapshots.stream()
            .filter(entry -> entry.serviceId == ConsensusModule.Configuration.SERVICE_ID)
            .sorted(Comparator.comparingLong((RecordingLog.Entry entry) -> entry.logPosition).reversed())
            .limit(keep)
            .toList();
        return newest.size() < keep ? 0 : newest.get(newest.size() - 1).logPosition;
    }

    private void purgeLog(final AeronArchive archive, final long recordingId, final long position) {
        final long[] base = {0, 0};
        archive.listRecording(recordingId,
            (controlSessionId, correlationId, id, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) -> {
                base[0] = startPosition;
                base[1] = AeronArchive.segmentFileBasePosition(
                    startPosition, position, termBufferLength, segmentFileLength);
            });
        if (position > 0 && base[1] > base[0]) {
            deleted.below(recordingId, base[1]);
            archive.purgeSegments(recordingId, base[1]);
        }
    }

    /** Deletes every recording, such as those that an interrupted seeding has left. */
    public static void purgeAll(final AeronArchive.Context context) {
        try (AeronArchive archive = AeronArchive.connect(context)) {
            recordings(archive).forEach(archive::purgeRecording);
        }
    }

    /** The recording log lists every snapshot ever taken, the archive only those that were not purged. */
    private static Set<Long> recordings(final AeronArchive archive) {
        final Set<Long> ids = new HashSet<>();
        archive.listRecordings(0, Integer.MAX_VALUE,
            (controlSessionId, correlationId, id, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) -> ids.add(id));
        return ids;
    }
}
