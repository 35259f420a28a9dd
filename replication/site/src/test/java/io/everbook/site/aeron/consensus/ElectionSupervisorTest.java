package io.everbook.site.aeron.consensus;

import io.aeron.Counter;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.SnapshotRule;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.aeron.validation.ConnectionOwners;
import io.everbook.site.state.Roster;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;

class ElectionSupervisorTest {
    private static final long MS = 1_000_000;
    private static final int COUNTERS = 16;

    private final CountersManager counters = new CountersManager(
        new UnsafeBuffer(ByteBuffer.allocateDirect(COUNTERS * CountersManager.METADATA_LENGTH)),
        new UnsafeBuffer(ByteBuffer.allocateDirect(COUNTERS * CountersManager.COUNTER_LENGTH)));
    private final Counter state = new Counter(counters, counters.allocate("state"));
    private final Counter committed = new Counter(counters, counters.allocate("committed"));
    private final Counter moduleState = new Counter(counters, counters.allocate("module"));
    private final ConsensusModule.Context context = new ConsensusModule.Context()
        .moduleStateCounter(moduleState)
        .commitPositionCounter(committed)
        .electionStateCounter(state)
        .clusterNodeRoleCounter(new Counter(counters, counters.allocate("role")));
    private final FakeConductor conductor = new FakeConductor(MS);
    private final ElectionSupervisor supervisor = CompletableFuture.supplyAsync(this::create, Suite.NEW_THREAD).join();
    private final ElectionClock clock = new ElectionClock(new SiteClock(), supervisor::supervise);

    @ParameterizedTest
    @EnumSource(names = {"FOLLOWER_CATCHUP", "FOLLOWER_LOG_AWAIT", "LEADER_READY"})
    void shouldBeThreeTimesAsPatientWhileTheNewLeadersLogIsJoined(final ElectionState joining) {
        settle();
        assertThat(silenceMs()).isEqualTo(200);

        conductor.timeOfLastLeaderUpdateNs = clock.timeNanos();
        enter(joining);
        assertThat(silenceMs()).isEqualTo(600);
        settle();
        assertThat(silenceMs()).isEqualTo(200);
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldStayAsPatientForAWhileAfterTheFirstElectionOfANewGeneration() {
        supervisor.founds();
        settle();
        assertThat(silenceMs()).isEqualTo(600);

        Deadline.await(20, () -> "the usual limit", () -> clock.time() > 0 && silenceMs() == 200);

        enter(ElectionState.CANVASS);
        settle();
        assertThat(silenceMs()).isEqualTo(200);
    }

    @Test
    void shouldUseTheServiceTimeoutFromARequestedSnapshotUntilTheNextCommit() {
        takeRequestedSnapshot();
        assertThat(silenceMs()).as("while other members may still record theirs").isEqualTo(600);

        committed.increment();
        clock.time();
        assertThat(silenceMs()).isEqualTo(200);
    }

    @Test
    void shouldUseTheUsualHeartbeatTimeoutOnceTheLeaderIsLostAfterARequestedSnapshot() {
        takeRequestedSnapshot();

        enter(ElectionState.CANVASS);
        assertThat(silenceMs()).isEqualTo(200);
    }

    @Test
    void shouldHurryTheModuleInAnElectionAndNotForLongAfterIt() {
        conductor.slowTickDeadlineNs = Long.MAX_VALUE;
        enter(ElectionState.CANVASS);
        assertThat(conductor.slowTickDeadlineNs).isZero();

        settle();
        Deadline.await(20, () -> "its own pace", () -> {
            conductor.slowTickDeadlineNs = Long.MAX_VALUE;
            return clock.time() > 0 && conductor.slowTickDeadlineNs == Long.MAX_VALUE;
        });
    }

    @Test
    void shouldReadTheWaitingHeartbeatsBeforeItChecksTheTimeoutAfterAPause() {
        settle();

        Deadline.await(20, () -> "a postponed tick", () -> {
            LockSupport.parkNanos(250 * MS);
            return clock.timeNanos() < conductor.slowTickDeadlineNs;
        });
    }

    @ParameterizedTest
    @CsvSource({"FOLLOWER_CATCHUP, true, 201", "FOLLOWER_CATCHUP_AWAIT, true, 201",
        "FOLLOWER_CATCHUP_AWAIT, false, 601"})
    void shouldNotCatchUpWithALeaderThatIsLost(final ElectionState step, final boolean isStarted, final long silentMs) {
        if (isStarted) {
            settle();
        }
        conductor.timeOfLastLeaderUpdateNs = clock.timeNanos() - silentMs * MS;
        enter(step);

        Deadline.await(2, () -> "no further wait", () -> clock.time() > 0 && silenceMs() == 0);
    }

    @Test
    void shouldGiveEveryBallotTwiceTheTimeOfTheLostOneBefore() {
        settle();
        for (final long ms : new long[] {20, 40, 80, 160, 200, 200}) {
            enter(ElectionState.CANVASS);
            assertThat(context.electionTimeoutNs()).isEqualTo(ms * MS);
            enter(ElectionState.CANDIDATE_BALLOT);
        }
        settle();
        assertThat(context.electionTimeoutNs()).isEqualTo(20 * MS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldEndABallotAsSoonAsItIsDecided(final boolean vote) {
        settle();
        ClusterMember.becomeCandidate(conductor.activeMembers, 7, 0);
        enter(ElectionState.CANDIDATE_BALLOT);
        assertThat(context.electionTimeoutNs()).as("late votes count").isEqualTo(60 * MS);

        conductor.activeMembers[2].candidateTermId(7).vote(vote);
        clock.time();
        assertThat(context.electionTimeoutNs()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"FOLLOWER_CATCHUP", "FOLLOWER_BALLOT"})
    void shouldGiveTimeToALeaderThatIsNewAndNoneToOneThatItReturnsTo(final ElectionState way) {
        settle();
        enter(ElectionState.CANVASS);
        enter(way);
        enter(ElectionState.FOLLOWER_READY);
        enter(ElectionState.CLOSED);

        assertThat(conductor.silenceLimitNs() / MS).isEqualTo(way == ElectionState.FOLLOWER_BALLOT ? 1_500 : 200);
        settle();
        assertThat(silenceMs()).as("after the first commit").isEqualTo(200);
    }

    @Test
    void shouldWaitForNoLeaderWhereAQuorumCanvasses() {
        settle();
        enter(ElectionState.CANVASS);
        assertThat(context.leaderHeartbeatTimeoutNs()).isEqualTo(200 * MS);

        for (int report = 1; report <= 4; report++) {
            conductor.activeMembers[1].timeOfLastAppendPositionNs(report);
            clock.time();
            LockSupport.parkNanos(10 * MS);
        }
        assertThat(context.leaderHeartbeatTimeoutNs()).isZero();
        settle();
        assertThat(context.leaderHeartbeatTimeoutNs()).isEqualTo(200 * MS);
    }

    private void takeRequestedSnapshot() {
        settle();
        moduleState.set(ConsensusModule.State.SNAPSHOT.code());
        clock.time();
        assertThat(silenceMs()).isEqualTo(600);
        settle();
        assertThat(silenceMs()).as("when the request is committed").isEqualTo(600);
        moduleState.set(ConsensusModule.State.ACTIVE.code());
        clock.time();
    }

    /** Ends the election, and commits the first record of its term. */
    private void settle() {
        enter(ElectionState.CLOSED);
        committed.increment();
        clock.time();
    }

    private void enter(final ElectionState next) {
        state.set(next.code());
        clock.time();
    }

    /** The module's own copy, which its context doesn't reach. */
    private long silenceMs() {
        final long copyNs = conductor.silenceLimitNs();
        assertThat(copyNs).isEqualTo(context.leaderHeartbeatTimeoutNs());
        return copyNs / MS;
    }

    private ElectionSupervisor create() {
        final SiteConfig config = SiteConfigTest.load("site.dir", "/x");
        return new ElectionSupervisor(
            new SiteClock(), new Nomination(Roster.of(config), config.timers(), () -> -1), conductor.members(0),
            new ConsensusSessions(new ConnectionOwners(), () -> 0),
            new AdaptiveTimeouts(config.timers(), Log.to(System.err)), new Pauses(),
            new LogSnapshots(new SnapshotRule(0, 2), Path.of("/x"), Path.of("/x")), context);
    }
}
