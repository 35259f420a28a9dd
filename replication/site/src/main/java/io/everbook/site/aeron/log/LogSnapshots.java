package io.everbook.site.aeron.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.journal.JournalForce;
import io.everbook.site.SnapshotRule;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Takes log snapshots in the background, without pausing the log (design rule 9).
 *
 * <p>Aeron Cluster's own snapshots, which an operator can still request, suspend ingress until the leader's service and
 * consensus module have both been recorded. A background snapshot starts at the first message whose log time has passed
 * a multiple of the interval, and involves four threads:
 * <ol>
 * <li>The service captures the {@link LogState}.
 * <li>The snapshot thread writes the engine's state.
 * <li>The site's watch makes both of Aeron's recordings ({@link LogStateRecorder}).
 * <li>The consensus module adds them to its recording log, for its next start.
 * </ol>
 *
 * <p>If the site stops before the last step, it restarts from the previous snapshot.
 */
public final class LogSnapshots {
    private final long intervalNs;
    private final Path cluster;
    private final Path journal;
    private long dueNs;
    private long sequence;
    private volatile LogState noted;
    private volatile Recorded recorded;

    /**
     * A snapshot in the archive.
     *
     * @param term in which the log had come there.
     */
    private record Recorded(RecordingLog.Entry term, long position, long timeNs, long service, long consensus) {
    }

    /**
     * Creates the scheduler. No snapshot is due before the log has started.
     *
     * @param rule by which they are taken.
     * @param cluster directory of the recording log.
     */
    public LogSnapshots(final SnapshotRule rule, final Path cluster, final Path journal) {
        intervalNs = TimeUnit.MILLISECONDS.toNanos(rule.intervalMs());
        dueNs = intervalNs == 0 ? Long.MAX_VALUE : 0;
        this.cluster = cluster;
        this.journal = journal;
    }

    /**
     * Returns true once when a snapshot is due and none is in progress. Called by the service's thread.
     *
     * @param timeNs of the log; the first is where this site begins, and never due.
     */
    public boolean isDue(final long timeNs) {
        if (intervalNs > 0 && dueNs - timeNs - intervalNs > intervalNs) {
            // An earlier leader's clock was ahead, so the schedule begins again.
            dueNs = 0;
        }
        if (timeNs < dueNs) {
            return false;
        }
        final boolean begun = dueNs != 0;
        dueNs = (timeNs / intervalNs + 1) * intervalNs;
        return begun && noted == null;
    }

    /**
     * Returns when a timer must trigger the next snapshot if no message does. Called by the service's thread.
     *
     * @param lastWork sequence of the last record that is more than a site's report.
     * @return the log time, or Long.MAX_VALUE if the last snapshot is up to date.
     */
    public long dueNs(final long lastWork) {
        return lastWork > sequence ? dueNs : Long.MAX_VALUE;
    }

    /**
     * Submits the captured state for a snapshot. Called by the service's thread.
     *
     * @param last sequence that it holds.
     */
    public void take(final long last, final LogState state) {
        sequence = last;
        noted = state;
    }

    /**
     * Records the captured state once the engine snapshot is complete and the journal is synced up to it. Called by a
     * background thread.
     *
     * @param archive a session with this site's.
     * @return 1 if it was made, 0 if there is nothing to do.
     * @throws RuntimeException if it fails; the caller may retry or {@link #pass() skip} the snapshot.
     */
    int record(final AeronArchive archive) {
        final LogState state = noted;
        if (state == null || !state.service().isDone() || recorded != null) {
            return 0;
        }
        JournalForce.all(journal);
        final RecordingLog.Entry term = termAt(state.position());
        final LogStateRecorder recorder = new LogStateRecorder(archive, state, term.leadershipTermId);
        recorded = new Recorded(term, state.position(), state.timeNs(), recorder.service(), recorder.consensus());
        noted = null;
        return 1;
    }

    /** Discards the captured state. Called by the thread that calls {@link #record}. */
    public void pass() {
        noted = null;
    }

    /** Adds the recordings to the recording log. Called by the consensus module's thread, outside elections. */
    public void enter(final ConsensusModule.Context context) {
        final Recorded snapshot = recorded;
        if (snapshot != null) {
            recorded = null;
            enter(snapshot, context.recordingLog());
            context.recordingLog().force(context.fileSyncLevel());
            context.snapshotCounter().incrementRelease();
        }
    }

    private static void enter(final Recorded snapshot, final RecordingLog log) {
        final RecordingLog.Entry term = snapshot.term;
        log.appendSnapshot(snapshot.service, term.leadershipTermId, term.termBaseLogPosition, snapshot.position,
            snapshot.timeNs, 0);
        log.appendSnapshot(snapshot.consensus, term.leadershipTermId, term.termBaseLogPosition, snapshot.position,
            snapshot.timeNs, ConsensusModule.Configuration.SERVICE_ID);
    }

    /** The term's first message ends above where the term begins. */
    private RecordingLog.Entry termAt(final long position) {
        try (RecordingLog log = new RecordingLog(cluster.toFile(), false)) {
            return log.entries().stream()
                .filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM
                    && entry.termBaseLogPosition < position)
                .reduce((earlier, later) -> later).orElseThrow();
        }
    }
}
