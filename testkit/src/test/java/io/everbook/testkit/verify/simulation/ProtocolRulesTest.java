package io.everbook.testkit.verify.simulation;

import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.SiteProtocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

/** Rules of the protocol that the random schedules do not check, on three simulated members and a standby. */
class ProtocolRulesTest {
    private static final int STANDBY = 3;
    private static final int MEMBERS = 0b111;

    private final World world = new World(new Schedule(1, 3, 1, false, false, List.of()), null, new Coverage(), null);

    @BeforeEach
    void start() {
        world.machines.subList(0, STANDBY + 1).forEach(machine -> machine.startAt = 0);
        world.run(50);
    }

    @Test
    void shouldRemoveAStandbyOnlyForASecondPerson() {
        site(0).lists.offer(new SiteIds.Version(1, MEMBERS));

        assertThat(ask("", StandbyAction.CHANGE_LIST, MEMBERS).text()).contains("two persons");
        assertThat(ask("alice", StandbyAction.CHANGE_LIST, MEMBERS).text()).contains("a second person");
        assertThat(ask("Alice", StandbyAction.CHANGE_LIST, MEMBERS).text()).contains("a second person");
        assertThat(site(STANDBY).shared.state()).isEqualTo(SiteProtocol.State.STANDBY);

        assertThat(ask("bob", StandbyAction.CHANGE_LIST, MEMBERS).isDone()).isTrue();
        assertThat(site(STANDBY).shared.state()).isEqualTo(SiteProtocol.State.REMOVED);
    }

    @Test
    void shouldLetTheApprovalOfAMoveCoverTheRemovalOfTheReplacedMember() {
        final int replaced = 0b1011;
        ask("alice", StandbyAction.MOVE, replaced);
        ask("bob", StandbyAction.MOVE, replaced);
        site(0).lists.offer(new SiteIds.Version(1, replaced));

        assertThat(ask("bob", StandbyAction.CHANGE_LIST, replaced).isDone()).isTrue();
    }

    @Test
    void shouldRecoverByItselfFromSnapshotsOfAllMembersThatTheStandbyHasSeenThemPass() {
        restoreVolumesOfMembers();
        world.run(100);

        assertThat(world.leader().shared.history().number()).isPositive();
        assertThat(world.clients).allMatch(client -> client.answeredAt > 150);
    }

    @Test
    void shouldNotStartFromUnrecognisedSnapshotsThatLackWhatTheStandbyHolds() {
        restoreVolumesOfMembers();
        world.machines.get(STANDBY).kill(0);
        world.machines.get(STANDBY).disk.put("positions", "");
        world.run(100);

        assertThat(world.leader()).isNull();
        assertThat(site(0).waitingFor).contains("site3 holds records that the members' logs lack");
    }

    @Test
    void shouldContinueWithoutLossWhenAllDirectoriesWereMoved() {
        world.machines.forEach(machine -> machine.damage(machine.disk.copy(), 0));
        world.run(100);

        assertThat(world.leader().shared.history().number()).isPositive();
        assertThat(world.clients).allMatch(client -> client.lost.isEmpty() && client.answeredAt > 100);
    }

    @Test
    void shouldDistrustAMemberOfALaterGenerationThatHasLostLogAndJournal() {
        world.operator.ask(site(STANDBY), StandbyAction.MOVE, 0b1011, false);
        world.run(60);
        final SimulatedMachine member = world.machines.get(0);
        final String history = member.disk.read("history");
        member.wipe(0);
        member.disk.put("history", history);
        world.machines.get(1).kill(1_000);
        world.run(100);

        assertThat(site(0).shared.history().number()).isPositive();
        assertThat(site(0).waitingFor).contains("site0 may have lost acknowledged commands");
        assertThat(world.leader()).isNull();
    }

    @Test
    void shouldSyncTheJournalOfAStandbyButNotOfAMember() {
        final int written = site(STANDBY).disk.journal.length;
        world.run(20);

        assertThat(site(STANDBY).journal.synced()).isGreaterThanOrEqualTo(written);
        assertThat(site(0).journal.synced()).isZero();
    }

    private void restoreVolumesOfMembers() {
        final List<SimulatedMachine> members = world.machines.subList(0, STANDBY);
        members.forEach(member -> member.backup = member.disk.copy());
        world.run(50);
        for (final SimulatedMachine member : members) {
            member.backup.claim();
            member.damage(member.backup, 0);
        }
    }

    private SimulatedProcess site(final int id) {
        return world.machines.get(id).process;
    }

    private AdminRequest.Response ask(final String person, final StandbyAction action, final int sites) {
        final CompletableFuture<AdminRequest.Response> answer = new CompletableFuture<>();
        site(0).shared.requests().add(new AdminRequest.Taken(
            new AdminRequest(action, sites, false, false, new Attribution(person, "test")), world.nowNs(), true,
            () -> true, answer));
        world.run(40);
        return answer.getNow(null);
    }
}
