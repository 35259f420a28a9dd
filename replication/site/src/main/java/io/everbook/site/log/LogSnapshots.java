package io.everbook.site.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.journal.JournalForce;
import io.everbook.site.SnapshotRule;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Takes the log's snapshots beside the log, so that nobody waits for them (design rule 9).
 *
 * <p>Aeron Cluster's own snapshots stop the ingress of all sites, from the leader's word until its service and its
 * consensus module have each had a recording made: 20 to 50 ms where a site has a machine to itself, hundreds where it
 * shares one. An operator may still ask for one. These begin with the first message whose time, which is the log's and
 * the same on every site, is past a multiple of the interval: the service notes what a member needs to begin there
 * ({@link LogState}), the follower writes the engine's state, the site's watch has both of Aeron's recordings made as
 * Aeron would ({@link LogStateRecorder}), and the consensus module's thread enters them in its recording log, from
 * which it starts the next time.
 *
 * <p>What is under way when the site ends is lost, and the snapshot before it serves.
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
     * @param term      in which the log had come there.
     * @param position  of the log.
     * @param timeNs    of the log.
     * @param service   its recording.
     * @param consensus its recording.
     */
    private record Recorded(RecordingLog.Entry term, long position, long timeNs, long service, long consensus) {
    }

    /**
     * Creates them; nothing is due before the log has begun.
     *
     * @param rule    by which they are taken.
     * @param cluster directory of the recording log.
     * @param journal directory of the journal.
     */
    public LogSnapshots(final SnapshotRule rule, final Path cluster, final Path journal) {
        intervalNs = TimeUnit.MILLISECONDS.toNanos(rule.intervalMs());
        dueNs = intervalNs == 0 ? Long.MAX_VALUE : 0;
        this.cluster = cluster;
        this.journal = journal;
    }

    /**
     * Tells whether a snapshot is to be taken now; true once, and not while one is under way. The service's thread.
     *
     * @param timeNs of the log; the first is where this site begins, and never due.
     */
    public boolean isDue(final long timeNs) {
        if (timeNs < dueNs) {
            return false;
        }
        final boolean begun = dueNs != 0;
        dueNs = (timeNs / intervalNs + 1) * intervalNs;
        return begun && noted == null;
    }

    /**
     * When the log has to come by for the next, if nothing else brings it. The service's thread.
     *
     * @param lastWork sequence of the last record that is more than a site's report.
     * @return by the log's time; Long.MAX_VALUE: the last one holds all that there is.
     */
    public long dueNs(final long lastWork) {
        return lastWork > sequence ? dueNs : Long.MAX_VALUE;
    }

    /**
     * Has a snapshot made of what was noted. The service's thread.
     *
     * @param last  sequence that it holds.
     * @param state of the log.
     */
    public void take(final long last, final LogState state) {
        sequence = last;
        noted = state;
    }

    /**
     * Makes the recordings of what is noted, once the engine's snapshot is there, and the journal on the
     * disk up to it. A thread that nobody waits for.
     *
     * @param archive a session with this site's.
     * @return 1 if it was made, 0 if there is nothing to do.
     * @throws RuntimeException if it can't be; it may be tried again, or {@link #pass() passed over}.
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

    /**
     * Gives up what is noted. The thread of {@link #record}.
     */
    public void pass() {
        noted = null;
    }

    /**
     * Enters what is recorded. The consensus module's thread, between two elections.
     */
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
