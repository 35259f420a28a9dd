package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ElectionState;
import io.everbook.site.aeron.log.LogPublication;
import io.everbook.site.protocol.StandbyFence;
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

/** How a real consensus module gives up a leadership, and lets another member take it. */
@Tag(Suite.SYSTEM)
class StepAsideContractTest {
    @TempDir
    private Path directory;
    private ScriptedCluster cluster;

    @AfterEach
    void close() {
        CloseHelper.close(cluster);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCanvassAfterItHasResignedAsALeaderOrAsAWinner(final boolean isLeader) {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        final long end = isLeader ? cluster.join(term, 0) : 0;
        cluster.await(isLeader ? ElectionState.CLOSED : ElectionState.LEADER_READY);

        cluster.nomination.resign();

        cluster.await("a canvass", () -> {
            cluster.append(isLeader ? term : -1, end);
            return cluster.canvassedTerm == term && cluster.state() == ElectionState.CANVASS;
        });
    }

    @Test
    void shouldCanvassAfterItHasResignedDuringARequestedSnapshot() {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        final long end = cluster.join(term, 0);
        cluster.await("the request", () -> ToggleState.SNAPSHOT.toggle(cluster.context.controlToggleCounter()));
        cluster.join(term, end);

        cluster.nomination.resign();

        cluster.await("a canvass", () -> {
            cluster.canvass(1, term, end);
            return cluster.state() == ElectionState.CANVASS;
        });
    }

    @Test
    void shouldCanvassAfterAPauseThatWasLongEnoughForAPromotion() {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        final long end = cluster.join(term, 0);
        cluster.await(ElectionState.CLOSED);

        cluster.pause(StandbyFence.LEADERLESS_NS + TimeUnit.SECONDS.toNanos(1));

        cluster.await("a canvass, although a follower has never been silent", () -> {
            cluster.append(term, end);
            return cluster.state() == ElectionState.CANVASS;
        });
    }

    @Test
    void shouldTellItsFollowersThatItResignsAlthoughItHearsNobody() {
        cluster = new ScriptedCluster(directory, true);
        final long term = cluster.elect(-1, 0);
        cluster.await(ElectionState.LEADER_READY);

        cluster.nomination.resign();

        cluster.await("a canvass that ends the term", () -> cluster.canvassedAfterTerm == term);
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldNotLeaveAnElectionToAMemberThatCannotWinIt() {
        // The 15 ballots that a resigned member leaves to the others would outlast the test.
        cluster = new ScriptedCluster(directory, true, Map.of("electionTimeout", 3_000L));
        cluster.nomination.elected(0);
        final long term = cluster.elect(-1, 0);
        cluster.join(term, 0);
        cluster.await(ElectionState.CLOSED);

        cluster.nomination.resign();

        cluster.await("a ballot, because member 1 has a shorter log and member 2 is silent", () -> {
            cluster.canvass(1, term, 0);
            return cluster.state() == ElectionState.CANDIDATE_BALLOT;
        });
    }

    @Test
    void shouldShowWhetherTheLogOfALeaderHasLaterEntries() {
        cluster = new ScriptedCluster(directory, true);
        final LogPublication log = new LogPublication(cluster.aeron.countersReader());

        final long end = cluster.join(cluster.elect(-1, 0), 0);

        assertThat(log.isWaiting(0)).isTrue();
        assertThat(log.isWaiting(end)).isFalse();
    }

    @Test
    void shouldStopJoiningAWinnerThatCanvassesAgain() {
        cluster = new ScriptedCluster(directory, true, Map.of("canvassTimeout", 3_600_000L));
        cluster.announce(0);
        cluster.await(ElectionState.FOLLOWER_LOG_AWAIT);

        cluster.canvass(1, 0, 0);

        cluster.await(ElectionState.CANVASS);
    }

    /** Member 1 has no archive, so the copy of its earlier term never begins. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag(Suite.SLOW)
    void shouldWaitForACopyToBeginOnlyWhileItsLeaderSendsHeartbeats(final boolean isHeard) {
        cluster = new ScriptedCluster(directory, true, Map.of("heartbeatTimeout", 50L, "canvassTimeout", 100L));
        final long startNs = System.nanoTime();
        cluster.announce(1, -1, 1_024, 1_024);
        cluster.await(ElectionState.FOLLOWER_LOG_REPLICATION);

        cluster.await("the end of the copy", () -> {
            if (isHeard) {
                cluster.commit(1, 1_024);
            }
            return cluster.state() != ElectionState.FOLLOWER_LOG_REPLICATION;
        });

        final long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        assertThat(waitedMs > 3_500).as("waited %d ms; the heartbeat timeout is 1,500 ms", waitedMs).isEqualTo(isHeard);
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldWinAgainstARefusalOnlyAfterThreeLostBallots() {
        cluster = new ScriptedCluster(directory, true);
        for (int lost = 0; lost < 3; lost++) {
            cluster.nominate();
            cluster.vote(2, false);
            cluster.vote(1, true);
            cluster.await(ElectionState.CANVASS);
        }
        assertThat(cluster.firstCommits).isEmpty();

        final long term = cluster.nominate();
        cluster.vote(2, false);
        cluster.vote(1, true);

        cluster.await("its term", () -> cluster.firstCommits.containsKey(term));
    }

    @Test
    void shouldWinAgainstTheRefusalOfTheLastLeader() {
        cluster = new ScriptedCluster(directory, true);
        cluster.announce(0);
        cluster.await(ElectionState.FOLLOWER_LOG_AWAIT);
        cluster.canvass(1, 0, 0);
        cluster.await(ElectionState.CANVASS);

        final long term = cluster.nominate();
        cluster.vote(1, false);
        cluster.vote(2, true);

        cluster.await("its term", () -> cluster.firstCommits.containsKey(term));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepTheTermOfALostBallotOnlyWithoutGuards(final boolean isGuarded) {
        cluster = new ScriptedCluster(directory, isGuarded);
        assertThat(cluster.votesFor(3, -1, 0)).isTrue();
        cluster.await(ElectionState.CANVASS);
        final long lost = cluster.nominate();
        cluster.vote(1, false);
        cluster.await(ElectionState.CANVASS);

        assertThat(cluster.votesFor(0, -1, 0)).isFalse();

        cluster.await("the stored term", () -> cluster.storedTerm() == (isGuarded ? 3 : lost));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldMoveOnToTheTermThatDeposedItOnlyWithGuards(final boolean isGuarded) {
        cluster = new ScriptedCluster(directory, isGuarded);
        final long term = cluster.elect(-1, 0);
        cluster.join(term, 0);

        cluster.commit(36, 0);
        cluster.await(ElectionState.CANVASS);

        assertThat(cluster.nominate()).isEqualTo(isGuarded ? 36 : term + 1);
    }
}
