package io.everbook.site.recovery;

import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.archive.codecs.RecordingSignal;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.log.LogPurge;
import io.everbook.site.aeron.log.ServiceSnapshot;
import io.everbook.site.aeron.log.StoredTerms;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Copies a peer's newest log snapshot, its engine snapshot and the remaining committed log into an empty site, and
 * writes a matching recording log. The site then starts like a returning member, and {@link MissingRecords} fills its
 * journal. The recording log is renamed into place last, so a crash leaves an empty site.
 *
 * <p>The peer keeps taking snapshots and deleting older ones. The snapshots are therefore copied before the log, and
 * the copy starts again if a newer snapshot has replaced a part of it. Not thread safe.
 */
public final class LogSeed {
    private static final Log LOGGER = Log.of(LogSeed.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int SERVICE = 0;
    private static final int REPLAY_STREAM = 25;
    private static final int MAX_ATTEMPTS = 10;

    private final SiteConfig config;
    private final SiteMember peer;
    private final AeronArchive archive;
    private long replicated;
    private long position;
    private boolean stopped;
    private boolean ended;

    private LogSeed(final SiteConfig config, final SiteMember peer, final AeronArchive.Context context) {
        this.config = config;
        this.peer = peer;
        archive = AeronArchive.connect(context.recordingSignalConsumer(
            (controlSessionId, correlationId, recordingId, subscriptionId, at, signal) ->
                onSignal(recordingId, at, signal)));
    }

    /**
     * Replaces the recordings in this site's archive with the peer's snapshot and log.
     *
     * @param contexts creates a context of this site's archive for each session.
     * @param committed a committed position of the log. The copy ends there, or at the snapshot if that is later.
     */
    public static void copy(
        final SiteConfig config, final SiteMember peer, final Supplier<AeronArchive.Context> contexts,
        final long committed) {
        for (int attempt = 1; ; attempt++) {
            LogPurge.purgeAll(contexts.get());
            final List<RecordingLog.Entry> entries = entries(config, peer);
            try {
                new LogSeed(config, peer, contexts.get()).copy(entries, committed);
                return;
            } catch (final RuntimeException ex) {
                if (attempt == MAX_ATTEMPTS || !isOutdated(config, peer, entries)) {
                    throw ex;
                }
                LOGGER.warn("copying again, because " + peer.name() + " has taken a newer snapshot: "
                    + ex.getMessage());
            }
        }
    }

    /** Whether the peer has a log snapshot. Until then it deletes no records or engine snapshots. */
    static boolean hasSnapshot(final SiteConfig config, final SiteMember peer) {
        return newestPosition(entries(config, peer)) >= 0;
    }

    private static boolean isOutdated(
        final SiteConfig config, final SiteMember peer, final List<RecordingLog.Entry> entries) {
        return newestPosition(entries(config, peer)) > newestPosition(entries);
    }

    private static List<RecordingLog.Entry> entries(final SiteConfig config, final SiteMember peer) {
        try (PeerCopy from = new PeerCopy(config, peer)) {
            final byte[] bytes = from.recordingLog();
            if (bytes == null) {
                throw failure(peer, "it does not respond", null);
            }
            final Path theirs = Files.createTempDirectory(config.directory(), "seed-");
            Files.write(theirs.resolve(RecordingLog.RECORDING_LOG_FILE_NAME), bytes);
            try (RecordingLog log = new RecordingLog(theirs.toFile(), false)) {
                return List.copyOf(log.entries());
            } finally {
                IoUtil.delete(theirs.toFile(), true);
            }
        } catch (final IOException ex) {
            throw failure(peer, ex.toString(), ex);
        }
    }

    private static EverbookException failure(final SiteMember peer, final String reason, final Exception cause) {
        return new EverbookException("cannot seed from " + peer.name() + ": " + reason, cause);
    }

    private void copy(final List<RecordingLog.Entry> entries, final long committed) {
        try (archive) {
            final Path ours = Files.createTempDirectory(config.directory(), "seed-");
            try {
                try (RecordingLog to = new RecordingLog(ours.toFile(), true)) {
                    copy(entries, to, committed);
                    to.force(2);
                }
                AtomicFiles.rename(ours.resolve(RecordingLog.RECORDING_LOG_FILE_NAME),
                    config.directory().resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
            } finally {
                IoUtil.delete(ours.toFile(), true);
            }
        } catch (final IOException ex) {
            throw failure(peer, ex.toString(), ex);
        }
    }

    private void copy(final List<RecordingLog.Entry> from, final RecordingLog to, final long committed)
        throws IOException {
        final long at = newestPosition(from);
        final RecordingLog.Entry service =
            snapshotAt(from, SERVICE, at).orElseThrow(() -> failure(peer, "it has no snapshot", null));
        final RecordingLog.Entry consensus =
            snapshotAt(from, ConsensusModule.Configuration.SERVICE_ID, at).orElseThrow();
        final long serviceId = replicate(service.recordingId, AeronArchive.NULL_POSITION);
        final long consensusId = replicate(consensus.recordingId, AeronArchive.NULL_POSITION);
        final long sequence = sequenceOf(serviceId);
        // A peer whose engine snapshots fail has none, but keeps its whole journal.
        if (!MissingRecords.reserve(config, peer, sequence) && isOutdated(config, peer, from)) {
            throw failure(peer, "it has no engine snapshot at or before sequence " + sequence + "; try again", null);
        }
        copyTerms(from, to, at, Math.max(at, committed));
        append(to, consensus, consensusId);
        append(to, service, serviceId);
    }

    private void copyTerms(
        final List<RecordingLog.Entry> from, final RecordingLog to, final long fromPosition, final long toPosition) {
        final long recordingId = replicate(
            from.stream().filter(StoredTerms::isTerm).reduce((earlier, later) -> later).orElseThrow().recordingId,
            toPosition);
        final long start = archive.getStartPosition(recordingId);
        if (start > fromPosition || position < toPosition) {
            throw failure(peer, "its log covers positions " + start + " to " + position + ", expected " + fromPosition
                + " to " + toPosition + "; try again", null);
        }
        long last = AeronArchive.NULL_POSITION;
        for (final RecordingLog.Entry term : from) {
            if (StoredTerms.isTerm(term) && term.leadershipTermId > last && term.termBaseLogPosition <= toPosition) {
                last = term.leadershipTermId;
                to.appendTerm(recordingId, last, term.termBaseLogPosition, term.timestamp);
            }
        }
    }

    private static void append(final RecordingLog to, final RecordingLog.Entry snapshot, final long recordingId) {
        to.appendSnapshot(recordingId, snapshot.leadershipTermId, snapshot.termBaseLogPosition, snapshot.logPosition,
            snapshot.timestamp, snapshot.serviceId);
    }

    /** The position of the newest snapshot that has both of its entries, or -1. */
    private static long newestPosition(final List<RecordingLog.Entry> entries) {
        return entries.stream().filter(entry -> isSnapshot(entry, ConsensusModule.Configuration.SERVICE_ID))
            .map(entry -> entry.logPosition).sorted(Comparator.reverseOrder())
            .filter(at -> snapshotAt(entries, SERVICE, at).isPresent()).findFirst().orElse(AeronArchive.NULL_POSITION);
    }

    private static Optional<RecordingLog.Entry> snapshotAt(
        final List<RecordingLog.Entry> entries, final int service, final long at) {
        return entries.stream().filter(entry -> isSnapshot(entry, service) && entry.logPosition == at).findFirst();
    }

    private static boolean isSnapshot(final RecordingLog.Entry entry, final int service) {
        return entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == service;
    }

    private long sequenceOf(final long recordingId) {
        try (Subscription replay = archive.replay(recordingId, AeronArchive.NULL_POSITION, AeronArchive.NULL_LENGTH,
            CommonContext.IPC_CHANNEL, REPLAY_STREAM)) {
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            while (replay.hasNoImages()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw failure(peer, "this site's archive does not replay the copied snapshot", null);
                }
                archive.context().idleStrategy().idle();
            }
            return ServiceSnapshot.read(replay.imageAtIndex(0), archive.context().idleStrategy()).sequence();
        }
    }

    /** Copies a recording into this site's archive, and waits for its end. */
    private long replicate(final long recordingId, final long stopPosition) {
        ended = false;
        stopped = false;
        replicated = AeronArchive.NULL_POSITION;
        archive.replicate(recordingId, AeronArchive.Configuration.controlStreamId(),
            "aeron:udp?term-length=64k|endpoint=" + peer.archive(),
            new ReplicationParams()
                .stopPosition(stopPosition)
                .replicationChannel("aeron:udp?endpoint=" + config.host() + ":0")
                .encodedCredentials(config.clusterSecret().supplier().encodedCredentials()));
        awaitEnd();
        return replicated;
    }

    private void awaitEnd() {
        long reached = 0;
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!ended || !stopped) {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
            archive.pollForRecordingSignals();
            final long now = replicated < 0 || stopped ? reached : archive.getRecordingPosition(replicated);
            if (now != reached) {
                reached = now;
                deadlineNs = System.nanoTime() + TIMEOUT_NS;
            } else if (System.nanoTime() - deadlineNs > 0) {
                throw failure(peer, "its archive stopped sending", null);
            }
        }
    }

    private void onSignal(final long recordingId, final long at, final RecordingSignal signal) {
        replicated = recordingId;
        if (signal == RecordingSignal.STOP) {
            position = at;
            stopped = true;
        }
        ended |= signal == RecordingSignal.REPLICATE_END;
    }
}
