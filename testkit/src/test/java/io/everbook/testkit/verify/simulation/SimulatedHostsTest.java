package io.everbook.testkit.verify.simulation;

import io.everbook.protocol.StandbyAction;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Three simulated members, of which one has a disk that has gone back or a wrong clock. */
class SimulatedHostsTest {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int NEVER = SimulatedMachine.NEVER;

    private final World world = new World(new Schedule(1, 3, 0, true, true, List.of()), null, new Coverage(), null);
    private SimulatedMachine leader;
    private SimulatedMachine bad;
    private SimulatedMachine other;

    /** The witness keeps the position in memory, stores it when it stops, or stores it when the member is away. */
    @ParameterizedTest
    @ValueSource(strings = {"runs", "stops", "crashes later", "crashes after a minute"})
    void shouldNoticeARestoredVolumeThatAnotherMemberHasSeenItPass(final String witness) {
        start();
        final SimulatedDisk snapshot = bad.disk.copy();
        snapshot.isCopy(false);
        world.run(witness.equals("crashes after a minute") ? 620 : 30);
        leader.kill(1_000);
        bad.damage(snapshot, 40);

        world.run(witness.equals("crashes later") ? 15 : 0);
        if (witness.equals("stops")) {
            other.stop(0);
        } else if (witness.startsWith("crashes")) {
            other.kill(0);
        }
        world.run(100);

        assertThat(bad.process.waitingFor).contains("has gone back");
        assertThat(world.leader()).isNull();
    }

    @Test
    void shouldNoticeARestoredVolumeWhoseLogIsLongerThanAllThatWasCommitted() {
        start();
        world.faults.strike(Action.UNCOMMITTED_TAIL, leader, 20, new SplittableRandom(1));
        final SimulatedDisk snapshot = leader.disk.volume();
        world.run(50);
        final SimulatedProcess next = world.leader();
        assertThat(snapshot.log.length).isGreaterThan(next.disk.log.length);

        next.machine.kill(1_000);
        leader.damage(snapshot, 0);
        world.run(100);

        assertThat(leader.process.waitingFor).contains("has gone back");
        assertThat(world.coverage.outcomes).doesNotContainKey("volume-declared-by-operator");
    }

    @Test
    void shouldNoticeALostLogThatNoOtherMemberRemembers() {
        start();
        world.operator.ask(leader.process, StandbyAction.MOVE, 0b111, false);
        while (bad.process.shared.history().number() == 0) {
            world.run(1);
        }
        world.machines.forEach(machine -> machine.kill(0));
        leader.startAt = NEVER;
        bad.disk.loseLog();
        world.run(100);

        assertThat(bad.process.shared.state()).isEqualTo(SiteProtocol.State.WAITING);
        assertThat(bad.process.waitingFor).contains("its directory was empty or restored");
    }

    @Test
    void shouldTrustAMemberThatRestartsBetweenItsAdmissionAndTheEndOfItsCatchUp() {
        start();
        bad.wipe(0);
        while (!bad.disk.hasLog()) {
            world.run(1);
        }
        leader.kill(1_000);
        bad.kill(0);
        world.run(60);

        assertThat(world.leader()).as(bad.process.waitingFor).isNotNull();
    }

    @Test
    void shouldServeAfterTheRestartOfAnIntactMemberWhileAnotherIsDown() {
        start();
        leader.kill(1_000);
        bad.kill(0);
        world.run(60);

        assertThat(world.leader()).isNotNull();
    }

    @Test
    void shouldBeginANewExchangeWithoutAMemberOnlyForAnOperator() {
        world.machines.subList(0, 2).forEach(machine -> machine.startAt = 0);
        world.run(200);
        assertThat(world.leader()).isNull();
        assertThat(world.machines.get(0).process.waitingFor).contains("site2 to start", "the two logs can mix");

        assertThat(world.operator.override()).isTrue();
        world.run(30);
        assertThat(world.leader()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {8, -8})
    void shouldLeaveTheLeadershipToMembersWhoseClocksAgree(final int hours) {
        start();
        bad.clockOffsetNs = hours * HOUR_NS;
        bad.stop(0);

        for (int round = 0; round < 10; round++) {
            world.run(50);
            assertThat(world.leader().machine).isNotSameAs(bad);
            assertThat(bad.process.shared.clockAheadNs() / MS).isCloseTo(hours * HOUR_NS / MS, within(200L));
            assertThat(world.leader().shared.clockAheadNs() / MS).isZero();
            world.leader().machine.stop(0);
        }
    }

    /** With one member down, the clock that a majority has confirmed counts, or else the earlier one. */
    @ParameterizedTest
    @CsvSource({"8, false", "-8, false", "8, true"})
    @Tag(Suite.MEDIUM)
    void shouldKeepTheTrueTimeIfOnlyTwoClocksAreLeft(final int hours, final boolean bothRestart) {
        start();
        leader.kill(1_000);
        world.run(60);
        bad.clockOffsetNs = hours * HOUR_NS;
        bad.kill(0);
        if (bothRestart) {
            other.kill(0);
        }
        world.run(60);

        assertThat(world.leader()).isNotNull();
        assertThat(world.running()).allSatisfy(site -> {
            assertThat(site.clock.logNs() / MS).isCloseTo(world.wallNs() / MS, within(200L));
            assertThat(site.shared.clockAheadNs() / MS).as("two clocks cannot show which is wrong").isZero();
        });
    }

    @ParameterizedTest
    @CsvSource({"50, 0", "200, 100", "-200, -100"})
    void shouldReportAStepOfTheMachinesClockWithoutFollowingIt(final long stepMs, final long atLeastMs) {
        start();
        final long logOffsetNs = bad.process.clock.logOffsetNs();

        bad.clockOffsetNs = stepMs * MS;
        world.run(5);

        assertThat(bad.process.clock.logOffsetNs()).isEqualTo(logOffsetNs);
        assertThat(bad.process.shared.clockAheadNs() / MS)
            .isBetween(Math.min(stepMs, atLeastMs) - 1, Math.max(stepMs, atLeastMs) + 1);
    }

    @Test
    void shouldNotTakeASlowLinkForAWrongClock() {
        start();
        world.network.outOf(~(1 << bad.id), link -> link.slowUntil = NEVER);

        for (int tick = 0; tick < 50; tick++) {
            world.run(1);
            assertThat(bad.process.shared.clockAheadNs() / MS).isZero();
        }
    }

    private void start() {
        world.machines.subList(0, 3).forEach(machine -> machine.startAt = 0);
        world.run(50);
        leader = world.leader().machine;
        bad = world.machines.get((leader.id + 1) % 3);
        other = world.machines.get((leader.id + 2) % 3);
    }
}
