package io.everbook.testkit.verify.simulation;

import io.everbook.engine.MoneyView;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.StandbyAction;
import io.everbook.protocol.WithdrawalState;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** Situations that random schedules reach seldom or never. */
class SimulatedMoneyTest {
    private static final int HOLDER = 3;
    private static final int OTHER = 4;

    private final World world = new World(
        new Schedule(1, 3, 2, false, false, new Schedule.Money(10, SafetyLevel.STANDBY, 0), List.of()), null,
        new Coverage(), null);

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReleaseInOrderAfterTheStandbyWasAwayForTenMinutes() {
        start();
        world.machines.get(HOLDER).stop(6_000);
        world.run(50);
        final int paid = world.wallet.outside.paid.size();
        final int fills = world.clients.get(0).fills.size();
        world.run(5_950);
        final List<MoneyView.OpenWithdrawal> waiting = new ArrayList<>();
        money().forEachWithdrawal(waiting::add);
        waiting.removeIf(each -> each.state() != WithdrawalState.COMMITTED || each.terms().isRefund());

        assertThat(world.wallet.outside.paid).hasSize(paid);
        assertThat(world.clients.get(0).fills).hasSizeGreaterThan(fills);
        assertThat(world.wallNs() - money().waitingSinceNs()).isGreaterThan(TimeUnit.MINUTES.toNanos(9));

        world.run(500);
        assertThat(waiting).isNotEmpty();
        money().forEachWithdrawal(open -> assertThat(waiting).noneMatch(each -> each.terms().equals(open.terms())));
    }

    @Test
    void shouldKeepWaitingForAHolderThatMissedAPlannedMigration() {
        start();
        world.machines.get(HOLDER).stop(200);
        final long held = world.machines.get(HOLDER).disk.journal.length;
        world.operator.ask(world.leader(), StandbyAction.MOVE, 1 << world.leader().id, false);
        world.run(150);

        assertThat(world.members()).hasSize(1);
        assertThat(money().safeSequence()).isLessThanOrEqualTo(held);

        world.run(150);
        assertThat(money().safeSequence()).isGreaterThan(held);
    }

    @Test
    void shouldPassTheRightOnWhenItsHolderBecomesAMember() {
        start();
        world.operator.ask(world.machines.get(HOLDER).process, StandbyAction.MOVE, 0b1011, false);
        world.run(60);

        assertThat(world.leader().shared.designatedStandby()).isEqualTo(OTHER);
    }

    @Test
    void shouldNotPromoteTheOnlyStandbyBeforeTheLogNamesIt() {
        final World quiet = new World(new Schedule(1, 3, 1, false, false, List.of()), null, new Coverage(), null);
        final SimulatedMachine standby = quiet.machines.get(2);
        quiet.machines.subList(0, OTHER).forEach(machine -> machine.startAt = 0);
        quiet.run(50);
        quiet.operator.ask(quiet.machines.get(0).process, StandbyAction.MOVE, 0b1011, false);
        while (!standby.process.shared.isEnding() && standby.process.shared.history().number() == 0) {
            assertThat(quiet.tick).isLessThan(200);
            quiet.run(1);
        }
        quiet.machines.get(HOLDER).kill(1_000);
        quiet.run(50);

        assertThat(standby.disk.journal.last.end().generation()).isPositive();
        assertThat(standby.process.protocol.obstacle()).isEqualTo(PromotionBlocker.NOBODY_NAMED);
    }

    @Test
    void shouldCountTheLossOfTheOnlyCopyOfASafeRecordAsALimit() {
        start();
        final SimulatedMachine holder = world.machines.get(HOLDER);
        final SimulatedDisk backup = holder.disk.copy();
        world.machines.get(OTHER).kill(170);
        promoteHolder(170);
        world.operator.changeList(world.leader(), 1 << HOLDER, true);
        world.run(100);

        holder.damage(backup, 0);
        world.run(100);
        promoteHolder(1_000);

        assertThat(world.coverage.outcomes).containsKey("safe-dropped-with-every-copy");
    }

    private void start() {
        world.machines.forEach(machine -> machine.startAt = 0);
        world.run(50);
    }

    private void promoteHolder(final int membersDownTicks) {
        world.machines.subList(0, HOLDER).forEach(member -> member.kill(membersDownTicks));
        world.run(10);
        world.operator.ask(world.machines.get(HOLDER).process, StandbyAction.PROMOTE, 0, false);
        world.run(40);
    }

    private MoneyView money() {
        return world.leader().journal.engine().money();
    }
}
