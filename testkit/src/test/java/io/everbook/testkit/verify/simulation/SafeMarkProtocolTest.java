package io.everbook.testkit.verify.simulation;

import io.everbook.api.AwaitSafe;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

/** When simulated sites advance the safe mark, and which recoveries it forbids. */
class SafeMarkProtocolTest {
    private static final int HOLDER = 3;
    private static final int OTHER = 4;
    private static final int MEMBERS = 0b111;

    private World world;

    @Test
    void shouldWaitForTheHolderOfTheRightAndNotForAnotherStandby() {
        start(2);
        isolate(HOLDER);
        final long awaited = awaitSafe();
        assertThat(safe()).isLessThan(awaited);

        assertThat(ask(OTHER, StandbyAction.PASS_RIGHT, 1 << OTHER, true).isDone()).isTrue();

        assertThat(safe()).isGreaterThanOrEqualTo(awaited);
        assertThat(world.machines.subList(0, HOLDER)).filteredOn(member -> member.disk.journalSynced >= safe())
            .hasSizeGreaterThan(1);
    }

    @Test
    void shouldNeitherSyncRepeatedlyDuringAWaitNorWaitForARemovedStandby() {
        start(1);
        isolate(HOLDER);
        final long awaited = awaitSafe();
        final long synced = world.leader().journal.synced();
        world.run(20);
        assertThat(world.leader().journal.synced()).isPositive().isEqualTo(synced);

        world.leader().lists.offer(new SiteIds.Version(1, MEMBERS));
        assertThat(ask(world.leader().id, StandbyAction.CHANGE_LIST, MEMBERS, false).text())
            .contains("site3 holds the promotion right", "--force", "a withdrawal that was paid");
        assertThat(safe()).isLessThan(awaited);
        world.operator.changeList(world.leader(), MEMBERS, true);
        world.run(40);

        assertThat(safe()).isGreaterThanOrEqualTo(awaited);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldWaitAfterAPromotionUntilAStandbyIsBack() {
        start(1);
        loseMembers();
        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, false).isDone()).isTrue();
        final long awaited = awaitSafe();
        assertThat(safe()).isLessThan(awaited);

        world.machines.get(0).wipe(0);
        world.run(100);

        assertThat(safe()).isGreaterThanOrEqualTo(awaited);
    }

    @Test
    void shouldContinueAfterAPlannedMigration() {
        start(1);
        assertThat(ask(HOLDER, StandbyAction.MOVE, 0b1011, false).isDone()).isTrue();

        assertThat(awaitSafe()).isLessThanOrEqualTo(safe());
    }

    @Test
    void shouldPromoteAStandbyThatLacksSafeRecordsOnlyByForceEvenAfterItsRestart() {
        start(1);
        final SimulatedMachine standby = world.machines.get(HOLDER);
        final SimulatedDisk backup = standby.disk.copy();
        awaitSafe();
        standby.damage(backup, 0);
        standby.journalStalledUntil = world.tick + 30;
        world.run(20);
        loseMembers();
        standby.stop(0);
        world.run(30);

        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, false).text()).contains("below the safe mark", "--force");
        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, true).isDone()).isTrue();
    }

    @Test
    void shouldNotAcceptALostTailBelowTheMark() {
        start(0);
        final List<SimulatedMachine> restored = world.machines.subList(0, 2);
        restored.forEach(member -> member.backup = member.disk.copy());
        awaitSafe();
        restored.forEach(member -> member.damage(member.backup, 0));
        restored.forEach(member -> member.journalStalledUntil = world.tick + 30);
        world.run(15);
        world.machines.get(2).kill(1_000);
        restored.forEach(member -> member.acceptsLostTail = true);
        restored.forEach(member -> member.stop(0));
        world.run(160);

        assertThat(world.leader()).isNull();
        assertThat(restored.get(0).process.waitingFor).contains("the safe records up to", "promote --force");
        assertThat(ask(0, StandbyAction.PROMOTE, 0, true).isDone()).isTrue();
    }

    @Test
    void shouldRemoveTheHolderOnlyAfterItHasGivenUpTheRight() {
        start(1);
        final SimulatedProcess holder = world.machines.get(HOLDER).process;
        world.operator.changeList(world.leader(), MEMBERS);
        while (!holder.protocol.beacon().right().hasRenounced()) {
            assertThat(world.leader().lists.current().ids()).contains(HOLDER);
            world.run(1);
        }
        isolate(HOLDER);
        world.run(40);
        assertThat(world.leader().lists.current().ids()).doesNotContain(HOLDER);
        loseMembers();

        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, false).text()).contains("has passed the promotion right");
    }

    @Test
    void shouldWaitForAHolderThatHasMissedItsOwnMigration() {
        start(2);
        final int entries = world.leader().disk.log.length;
        world.operator.ask(world.leader(), StandbyAction.MOVE, 0b11111, false);
        while (world.leader().disk.log.after(entries).stream().noneMatch(each -> each.kind == LogEntry.Kind.DECREE)) {
            world.run(1);
        }
        isolate(HOLDER);
        world.run(60);
        assertThat(world.members()).hasSize(5);

        final long awaited = awaitSafe();
        assertThat(safe()).isLessThan(awaited);
        world.network.heal();
        world.run(60);
        assertThat(safe()).isGreaterThanOrEqualTo(awaited);
    }

    @Test
    void shouldPromoteAStandbyThatTheMarkDoesNotWaitForOnlyByForce() {
        start(1, SafetyLevel.DISK);
        loseMembers();

        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, false).text())
            .contains("the safety level is DISK", "--force", "a withdrawal that was paid");
        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, true).isDone()).isTrue();
    }

    @Test
    void shouldPromoteARestoredStandbyThatHasNotSeenALeaderOnlyByForce() {
        start(1);
        final SimulatedMachine standby = world.machines.get(HOLDER);
        final SimulatedDisk backup = standby.disk.copy();
        awaitSafe();
        loseMembers();
        standby.damage(backup, 0);
        world.run(30);

        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, false).text()).contains("empty or restored", "--force");
    }

    /** An earlier release could feed a standby records that the log then dropped. */
    @ParameterizedTest
    @ValueSource(ints = {1, 500})
    void shouldNeitherCountNorPromoteAStandbyOnAnotherChain(final int voidRecords) {
        start(1);
        final SimulatedMachine standby = world.machines.get(HOLDER);
        standby.process.journal.appendVoidRecords(voidRecords);
        world.network.outOf(~(1 << HOLDER), link -> link.cutUntil = world.tick + 100);

        final long awaited = awaitSafe();
        assertThat(safe()).isLessThan(awaited);
        world.run(100);

        assertThat(safe()).isLessThan(awaited);
        assertThat(standby.process.shared.state()).isEqualTo(SiteProtocol.State.SUPERSEDED);
        loseMembers();
        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, true).isDone()).isFalse();
    }

    @Test
    void shouldNotPromoteAStandbyThatASurvivingMemberContradicts() {
        start(1);
        world.machines.get(HOLDER).process.journal.appendVoidRecords(500);
        isolate(HOLDER);
        world.run(20);
        world.machines.subList(1, HOLDER).forEach(member -> member.kill(1_000));
        world.run(30);
        world.network.heal();

        assertThat(ask(HOLDER, StandbyAction.PROMOTE, 0, false).text()).contains("differs from that of its source");
    }

    private void start(final int standbys) {
        start(standbys, SafetyLevel.STANDBY);
    }

    private void start(final int standbys, final SafetyLevel level) {
        world = new World(new Schedule(1, HOLDER, standbys, false, false, new Schedule.Money(0, level, 0), List.of()),
            null, new Coverage(), null);
        world.machines.subList(0, HOLDER + standbys).forEach(machine -> machine.startAt = 0);
        world.run(50);
    }

    /** Returns a sequence that the mark has to reach, after ample time for it. */
    private long awaitSafe() {
        final long next = world.leader().disk.journal.length + 1;
        for (int tries = 0; world.clients.get(0).client.submit(new AwaitSafe()) < 0; tries++) {
            assertThat(tries).isLessThan(200);
            world.run(1);
        }
        world.run(40);
        return next;
    }

    private long safe() {
        return world.leader().journal.engine().money().safeSequence();
    }

    private void isolate(final int site) {
        world.network.outOf(~(1 << site), link -> link.cutUntil = Integer.MAX_VALUE);
    }

    private void loseMembers() {
        world.machines.subList(0, HOLDER).forEach(member -> member.kill(1_000));
    }

    private AdminRequest.Response ask(final int id, final StandbyAction action, final int sites, final boolean force) {
        final CompletableFuture<AdminRequest.Response> answer = new CompletableFuture<>();
        world.machines.get(id).process.shared.requests().add(new AdminRequest.Taken(
            new AdminRequest(action, sites, force, true, Operator.MANDATE), world.nowNs(), false, () -> true, answer));
        world.run(60);
        return answer.getNow(null);
    }
}
