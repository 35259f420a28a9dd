package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores a new leader's term in this member's log as soon as the two logs are equal, and only then reports the log.
 * The stored term acts as Raft's first entry of a term: it makes the log outrank every log that lacks the leader's
 * entries. Because {@link TermGuard} counts only such reports, no later election can drop what the leader commits.
 *
 * <p>Aeron alone commits the entries of earlier terms once a quorum has copied them, and stores the term only after it
 * has applied them. That is the fault in figure 8 of the Raft paper.
 *
 * <p>Runs on the consensus module's thread.
 */
final class LogTerm {
    /** A follower that is told a commit position below its own canvasses again. */
    private static final long GIVE_UP = -1;

    private final UnsafeBuffer reportBuffer =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + AppendPositionEncoder.BLOCK_LENGTH]);
    private final AppendPositionEncoder report =
        new AppendPositionEncoder().wrapAndApplyHeader(reportBuffer, 0, new MessageHeaderEncoder());
    private final ConsensusMembers members;
    private final ConsensusModule.Context context;
    private long reportedNs;

    LogTerm(final ConsensusMembers members, final ConsensusModule.Context context) {
        this.members = members;
        this.context = context;
    }

    /** Call it before each duty cycle of an election. */
    void apply(final Object election, final long state) {
        if (state == ElectionState.CANVASS.code()) {
            readStoredTerm(election);
        } else if (state == ElectionState.LEADER_LOG_REPLICATION.code()) {
            store(election);
        } else if (state == ElectionState.FOLLOWER_REPLAY.code()) {
            limitWaitForCommit(election);
        } else if (state == ElectionState.FOLLOWER_CATCHUP_INIT.code()) {
            // Aeron stores the term when its first entry is committed, which may need this member's report.
            store(election);
        } else if (state == ElectionState.FOLLOWER_CATCHUP.code() && isStored(election)) {
            members.reportIn(AeronField.ELECTION_TERM.getLong(election));
        }
    }

    /**
     * A leader's announcement has just moved this member to the given state. If its whole log is committed and applied,
     * it can leave the term to Aeron, which stores it when the member joins the leader's log.
     */
    void onAnnouncement(final Object election, final long state, final long commitPosition) {
        final ClusterMember leader = (ClusterMember) AeronField.ELECTION_LEADER.get(election);
        if (state == ElectionState.FOLLOWER_LOG_REPLICATION.code()) {
            copySilently(election, leader);
        } else if (state == ElectionState.FOLLOWER_REPLAY.code()) {
            AeronField.ELECTION_COMMIT.setLong(election, commitPosition);
            reportedNs = System.nanoTime();
            final boolean isAwaited = commitPosition < end(election);
            if (isAwaited || !isApplied(election)) {
                store(election);
            }
            if (isAwaited && isStored(election) && leader.publication() != null) {
                report.leadershipTermId(AeronField.ELECTION_TERM.getLong(election)).logPosition(end(election))
                    .followerMemberId(members.self());
                leader.publication().offer(reportBuffer);
            }
        }
    }

    /**
     * The copy ends without waiting for a commit, which needs this member's report. It reports nothing meanwhile,
     * because the stand-in for its leader has no publication. Aeron forgets the stand-in when the copy ends.
     */
    private static void copySilently(final Object election, final ClusterMember leader) {
        AeronField.ELECTION_COMMIT.setLong(election, Long.MAX_VALUE);
        AeronField.ELECTION_LEADER.set(election, new ClusterMember(leader.id(), leader.ingressEndpoint(),
            leader.consensusEndpoint(), leader.logEndpoint(), leader.catchupEndpoint(), leader.archiveEndpoint(),
            leader.archiveResponseEndpoint(), null, leader.endpoints()));
    }

    /** Aeron would wait forever for a leader that fails before its first commit. */
    private void limitWaitForCommit(final Object election) {
        if (AeronField.ELECTION_COMMIT.getLong(election) == 0
            && System.nanoTime() - reportedNs > context.leaderHeartbeatTimeoutNs()) {
            AeronField.ELECTION_COMMIT.setLong(election, GIVE_UP);
        }
    }

    /** An empty log has nothing to commit, and Aeron stores its term before it reports. */
    private void store(final Object election) {
        final RecordingLog log = context.recordingLog();
        final RecordingLog.Entry last = log.findLastTerm();
        final long term = AeronField.ELECTION_TERM.getLong(election);
        if (last != null && last.leadershipTermId < term) {
            for (long next = last.leadershipTermId + 1; next <= term; next++) {
                log.appendTerm(last.recordingId, next, end(election), last.timestamp);
            }
            log.force(context.fileSyncLevel());
        }
    }

    /**
     * A member canvasses and votes with its stored term, which Aeron lowers during a replay. Terms that begin after the
     * end of a truncated log were never stored by a majority, and are removed.
     */
    private void readStoredTerm(final Object election) {
        final RecordingLog log = context.recordingLog();
        RecordingLog.Entry last = log.findLastTerm();
        while (last != null && last.termBaseLogPosition > end(election) && !log.isUnknown(last.leadershipTermId - 1)) {
            log.commitLogPosition(last.leadershipTermId - 1, end(election));
            AeronMethod.REMOVE_ENTRY.call(log, last.leadershipTermId, last.entryIndex);
            log.force(context.fileSyncLevel());
            last = log.findLastTerm();
        }
        if (last != null) {
            AeronField.ELECTION_LOG_TERM.setLong(election, last.leadershipTermId);
        }
    }

    private boolean isApplied(final Object election) {
        return context.commitPositionCounter().getPlain() >= end(election);
    }

    private boolean isStored(final Object election) {
        return !context.recordingLog().isUnknown(AeronField.ELECTION_TERM.getLong(election));
    }

    private static long end(final Object election) {
        return AeronField.ELECTION_APPEND_POSITION.getLong(election);
    }
}
