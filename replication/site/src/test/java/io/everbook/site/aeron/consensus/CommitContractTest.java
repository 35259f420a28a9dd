package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ElectionState;
import io.everbook.site.SiteTimers;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How a real consensus module commits during an election. A schedule that runs with and without the guards shows both
 * that the guard works and that Aeron still needs it.
 */
@Tag(Suite.SYSTEM)
class CommitContractTest {
    private static final long FAR_AHEAD = 1 << 14;

    @TempDir
    private Path directory;
    private ScriptedCluster cluster;
    private long firstTerm;
    private long firstEnd;

    @AfterEach
    void close() {
        CloseHelper.close(cluster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCountAVotersStaleTailOnlyWithoutGuards(final boolean isGuarded) {
        startWithUncommittedRecord(isGuarded);
        final long secondEnd = cluster.join(cluster.elect(firstTerm, firstEnd), firstEnd);
        cluster.depose();

        final long term = cluster.elect(firstTerm, FAR_AHEAD);

        assertThat(cluster.firstCommits).containsEntry(term, isGuarded ? 0 : secondEnd);
        cluster.join(term, secondEnd);
        assertThat(cluster.committed()).as("once a follower has copied the log").isGreaterThanOrEqualTo(secondEnd);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCountTheLogOfAnUnknownTermOnlyWithoutGuards(final boolean isGuarded) {
        startWithUncommittedRecord(isGuarded);
        vote(firstTerm + 1);
        final long term = cluster.elect(-1, 0);

        cluster.canvass(2, firstTerm + 1, FAR_AHEAD);
        cluster.awaitTwoCommitMessages();

        assertThat(cluster.highestCommits).containsEntry(term, isGuarded ? 0 : firstEnd);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldApplyTheCommitPositionOfALaterTermOnlyWithoutGuards(final boolean isGuarded) {
        startWithUncommittedRecord(isGuarded);
        cluster.announce(firstTerm + 1);
        cluster.await(ElectionState.FOLLOWER_REPLAY);

        cluster.commit(firstTerm + 3, FAR_AHEAD);

        cluster.await("the end of the wait", () -> cluster.state() != ElectionState.FOLLOWER_REPLAY);
        assertThat(cluster.committed()).isEqualTo(isGuarded ? 0 : firstEnd);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAcknowledgeToAnOlderLeaderAfterAVoteOnlyWithoutGuards(final boolean isGuarded) {
        startWithUncommittedRecord(isGuarded);
        vote(firstTerm + 2);

        cluster.announce(firstTerm + 1);

        cluster.await("an acknowledgement, or notice of the newer term",
            () -> !cluster.acknowledged.isEmpty() || cluster.firstCommits.containsKey(firstTerm + 2));
        assertThat(cluster.acknowledged).isEqualTo(isGuarded ? Map.of() : Map.of(firstTerm + 1, firstEnd));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCommitOnCopiesOfAnOlderTermOnlyWithoutGuards(final boolean isGuarded) {
        startWithUncommittedRecord(isGuarded);

        final long term = cluster.elect(firstTerm, firstEnd);

        assertThat(cluster.firstCommits).containsEntry(term, isGuarded ? 0 : firstEnd);
    }

    /** Figure 8 of the Raft paper: the candidate's log has a later term than the reported entries, and lacks them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldVoteAgainstEntriesThatItHasReportedOnlyWithoutGuards(final boolean isGuarded) {
        startWithUncommittedRecord(isGuarded);
        final long secondEnd = cluster.join(cluster.elect(firstTerm, firstEnd), firstEnd);
        cluster.depose();
        final long term = firstTerm + 4;
        cluster.announce(term);
        cluster.await("a report", () -> cluster.acknowledged.getOrDefault(term, 0L) == secondEnd);

        // A commit position that covers nothing new makes the module canvass again.
        cluster.commit(term, firstEnd);
        cluster.await(ElectionState.CANVASS);

        assertThat(cluster.votesFor(term + 1, term - 1, firstEnd)).isEqualTo(!isGuarded);
    }

    @Test
    void shouldNotVoteAgainstTheEntriesOfItsOwnElection() {
        startWithUncommittedRecord(true);
        vote(firstTerm + 1);
        final long term = cluster.elect(-1, 0);
        cluster.depose();

        assertThat(cluster.votesFor(term + 2, firstTerm + 1, 0)).isFalse();
    }

    @Test
    void shouldForgetAStoredTermThatBeginsAfterTheEndOfItsTruncatedLog() {
        startWithUncommittedRecord(true);
        cluster.elect(-1, 0);
        cluster.depose();
        final long stored = firstTerm + 1;
        cluster.await("a canvass in the stored term", () -> cluster.canvassedTerm == stored);

        cluster.announce(stored + 2, stored, 0, 0);

        cluster.await("a canvass in the first term", () -> cluster.canvassedTerm == firstTerm);
        assertThat(cluster.context.recordingLog().findLastTerm().logPosition).isZero();
    }

    @Test
    void shouldCanvassAgainIfItsLeaderNeverCommits() {
        startWithUncommittedRecord(true);
        cluster.join(cluster.elect(firstTerm, firstEnd), firstEnd);
        cluster.depose();

        cluster.announce(firstTerm + 3);

        cluster.await(ElectionState.FOLLOWER_REPLAY);
        cluster.await(ElectionState.CANVASS);
    }

    @Test
    void shouldStepDownForANewerTermWhileWaitingForFollowers() {
        startWithUncommittedRecord(true);
        cluster.elect(-1, 0);
        cluster.await(ElectionState.LEADER_LOG_REPLICATION);

        cluster.depose();

        assertThat(cluster.committed()).isZero();
    }

    @Test
    void shouldStoreTheTermBeforeItCatchesUpSoThatItsReportsCount() {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        final long end = cluster.join(term, 0);
        cluster.await("the first commit", () -> {
            cluster.append(term, end);
            return cluster.committed() == end;
        });
        cluster.depose();

        cluster.announce(term + 1, term, end, end, FAR_AHEAD);

        cluster.await("a canvass in the new term", () -> cluster.canvassedTerm == term + 1);
    }

    @Test
    void shouldWaitForAFollowerThatIsSilentWhileItJoins() {
        startWithUncommittedRecord(true);
        final long term = cluster.elect(firstTerm, firstEnd);
        final long secondEnd = cluster.join(term, firstEnd);

        // The heartbeats of 2.4 s outlast the timeout of 1 s and its extension after an election.
        for (int i = 0; i < 6; i++) {
            cluster.awaitTwoCommitMessages();
        }
        cluster.append(term, secondEnd);

        cluster.await("the first commit", () -> cluster.committed() == secondEnd);
        assertThat(cluster.context.leadershipTermIdCounter().get()).isEqualTo(term);
    }

    @Test
    void shouldKeepALongerHeartbeatTimeoutAfterItsOwnPartOfARequestedSnapshot() {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        final long end = cluster.join(term, 0);
        cluster.await("the first commit", () -> {
            cluster.append(term, end);
            return cluster.committed() == end;
        });
        cluster.awaitTwoCommitMessages();
        final long usualNs = cluster.context.leaderHeartbeatTimeoutNs();

        assertThat(ToggleState.SNAPSHOT.toggle(cluster.context.controlToggleCounter())).isTrue();
        final long requestEnd = cluster.join(term, end);
        cluster.await("the snapshot", () -> {
            cluster.append(term, requestEnd);
            return cluster.context.snapshotCounter().get() == 1;
        });
        cluster.awaitTwoCommitMessages();

        assertThat(cluster.context.leaderHeartbeatTimeoutNs()).isGreaterThan(usualNs);
    }

    @Test
    void shouldEndTheCatchUpOfAMemberThatIsNearAndHasNoReplay() {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        cluster.join(term, 0);

        cluster.await("the end of the catch-up", () -> {
            cluster.append(term, 0, CatchupReports.FLAG);
            return cluster.isCatchupStopped;
        });

        assertThat(cluster.committed()).as("the member has acknowledged nothing").isZero();
    }

    @Test
    void shouldRequestVotesWhenTheTargetOfASwitchoverLacksTheLastRecord() {
        startWithUncommittedRecord(true);
        cluster.nomination.prefer(1, System.nanoTime() + TimeUnit.HOURS.toNanos(1), SiteTimers.of(Map.of()));

        cluster.await("a ballot", () -> {
            cluster.canvass(1, firstTerm, 0);
            return cluster.state() == ElectionState.CANDIDATE_BALLOT;
        });
    }

    private void startWithUncommittedRecord(final boolean isGuarded) {
        cluster = new ScriptedCluster(directory, isGuarded);
        firstTerm = cluster.elect(-1, 0);
        firstEnd = cluster.join(firstTerm, 0);
        cluster.depose();
    }

    /** The module votes for a candidate that then falls silent. */
    private void vote(final long term) {
        cluster.requestVote(term);
        cluster.await(ElectionState.FOLLOWER_BALLOT);
        cluster.await(ElectionState.CANVASS);
    }
}
