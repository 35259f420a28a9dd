package io.everbook.testkit.verify.simulation;

import io.everbook.api.Epoch;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.protocol.SiteProtocol;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** Restores from a backup, on three simulated members and a standby. */
@Tag(Suite.MEDIUM)
class SimulatedRestoreTest {
    private static final int STANDBY = 3;

    private final World world = new World(
        new Schedule(1, 3, 1, false, false, new Schedule.Money(6, SafetyLevel.STANDBY, 0), List.of()), null,
        new Coverage(), null);

    @BeforeEach
    void tradeBeyondTheBackup() {
        world.machines.subList(0, STANDBY + 1).forEach(machine -> machine.startAt = 0);
        world.run(60);
        world.backup.awayUntil = SimulatedMachine.NEVER;
        world.run(40);
    }

    @Test
    void shouldBeAcceptedByClientsOfGenerationsThatTheBackupMissed() {
        for (final int members : List.of(0b1011, 0b1101, 0b1110)) {
            world.operator.ask(site(STANDBY), StandbyAction.MOVE, members, false);
            world.run(60);
        }
        assertThat(world.wallet.log.generation()).isEqualTo(3 * Epoch.SITES + STANDBY);

        restore(0, 0, 0);

        assertServes(0);
    }

    @Test
    void shouldReplaceAnEarlierRestoreEvenIfTheClockIsBehind() {
        restore(1, 0, 0);
        world.machines.get(0).clockOffsetNs = -TimeUnit.HOURS.toNanos(1);

        restore(0, 10, 0);

        assertServes(0);
    }

    @Test
    void shouldSupersedeASurvivorThatHasLaterRecords() {
        restore(0, 0, 1 << STANDBY);

        assertServes(0);
        assertThat(site(STANDBY).shared.state()).isEqualTo(SiteProtocol.State.SUPERSEDED);
    }

    @Test
    void shouldNotTakeTheListOfSitesFromASurvivor() {
        world.backup.awayUntil = 0;
        assertThat(world.operator.changeList(world.leader(), 0b11111)).isTrue();
        world.run(60);
        assertThat(site(STANDBY).lists.current().ids()).hasSize(5);
        world.backup.awayUntil = SimulatedMachine.NEVER;
        world.run(40);

        restore(0, 0, 1 << STANDBY);
        world.operator.ask(site(0), StandbyAction.OVERRIDE, 0, false);
        world.run(150);

        assertServes(0);
        assertThat(site(0).lists.current().ids()).containsExactly(0, 1, 2, STANDBY);
    }

    @Test
    void shouldNotStartBesideMembersThatStillServe() {
        restore(STANDBY, 0, 0b111);

        assertThat(site(STANDBY).waitingFor).contains("fork");
        assertThat(world.leader().shared.history().number()).isZero();
        assertThat(world.clients).allMatch(client -> client.lost.isEmpty());
    }

    @Test
    void shouldHaveNoDefaultBranchAfterAMistakenPromotion() {
        world.backup.awayUntil = 0;
        world.run(10);
        assertThat(world.backup.byDefault()).isPresent();
        world.network.outOf(1 << STANDBY, link -> link.cutUntil = Integer.MAX_VALUE);
        world.network.outOf(~(1 << STANDBY), link -> link.cutUntil = Integer.MAX_VALUE);
        world.run(60);
        world.operator.ask(site(STANDBY), StandbyAction.PROMOTE, 0, true);
        world.run(100);
        assertThat(world.backup.byDefault().orElseThrow().lineage().head().generation()).isPositive();
        world.machines.get(STANDBY).wipe(1_000);
        world.run(200);

        assertThat(world.leader().shared.history().number()).isZero();
        assertThat(world.backup.byDefault()).isEmpty();
    }

    private void restore(final int site, final int omitted, final int survivors) {
        assertThat(world.backup.restore(site, omitted, survivors)).isTrue();
        world.run(150);
    }

    private void assertServes(final int id) {
        assertThat(world.leader()).as(site(id).waitingFor).isSameAs(site(id));
        assertThat(site(id).journal.engine().outage().reopening()).hasSize(1);
        assertThat(world.wallet.log.generation()).isEqualTo(site(id).shared.history().number());
        for (final SimulatedClient client : world.clients) {
            assertThat(client.lost).isNotEmpty();
            world.checks.compare(client, site(id).disk.journal);
        }
    }

    private SimulatedProcess site(final int id) {
        return world.machines.get(id).process;
    }
}
