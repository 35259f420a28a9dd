package io.everbook.site.protocol;

import io.everbook.protocol.StandbyAction;
import org.junit.jupiter.api.Test;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static org.assertj.core.api.Assertions.assertThat;

/** When a member that votes may ask for votes. */
class StandbyFenceTest {
    private final ScriptedSite site = ScriptedSite.stopped(0).serve(1);

    @Test
    void shouldElectWithoutAStandbyOnlyForFiveSeconds() {
        site.silence(STANDBY).run(10_000).elect(Beacon.NONE);

        assertThat(msUntil(Ports.Candidacy.NEVER)).isEqualTo(5_100);
        assertThat(site.waitingFor).startsWith("confirmation from site3");
        assertThat(site.hearing(STANDBY).step().candidacy).isEqualTo(Ports.Candidacy.IN_TURN);
        assertThat(site.waitingFor).isEmpty();
    }

    @Test
    void shouldGiveAMemberThatWasJustAdmittedTheTimeForOneElection() {
        site.elect(Beacon.NONE).start().run(200).silence(STANDBY);

        assertThat(msUntil(Ports.Candidacy.NEVER)).isEqualTo(5_000);
    }

    @Test
    void shouldRelyOnTheBeaconOfAStandbyForOneSecondAndOnlyUnderTheSameList() {
        site.elect(Beacon.NONE).run(6_000).peer(STANDBY).isListed = false;

        assertThat(msUntil(Ports.Candidacy.NEVER)).isEqualTo(1_000);
    }

    @Test
    void shouldDoubtItsLeaderForASecondAfterAStall() {
        assertThat(site.silence(STANDBY).jump(6_000).candidacy).isEqualTo(Ports.Candidacy.NEVER);
        assertThat(msUntil(Ports.Candidacy.IN_TURN)).isEqualTo(1_100);
    }

    @Test
    void shouldKeepAnOverrideUntilALeaderHasLasted() {
        override();
        assertThat(site.run(10_000).candidacy).isEqualTo(Ports.Candidacy.IN_TURN);
        assertThat(site.elect(1).run(500).elect(Beacon.NONE).run(6_000).candidacy).isEqualTo(Ports.Candidacy.IN_TURN);
        assertThat(site.elect(1).run(1_500).elect(Beacon.NONE).run(6_000).candidacy).isEqualTo(Ports.Candidacy.NEVER);
    }

    @Test
    void shouldEndAnOverrideWithItsGeneration() {
        override();
        site.responding.values().forEach(peer -> peer.in(moved(FIRST, 1, 0b111, RECORDS)));

        assertThat(site.run(6_000).candidacy).isEqualTo(Ports.Candidacy.NEVER);
        assertThat(site.generation()).isEqualTo(33);
        assertThat(site.proposed).isNull();
    }

    @Test
    void shouldTakeNoOverrideFromAStandbyOrBesideALeader() {
        final ScriptedSite standby = ScriptedSite.stopped(STANDBY).start();
        standby.report(standby.ask(StandbyAction.OVERRIDE, 0, false));
        site.report(site.ask(StandbyAction.OVERRIDE, 0, false));

        assertThat(standby.proposed).isNull();
        assertThat(site.proposed).isNull();
    }

    @Test
    void shouldHoldNoLateElectionDuringAFork() {
        site.peer(4).in(History.FIRST.withExchangeId(7));

        assertThat(site.elect(Beacon.NONE).step().candidacy).isEqualTo(Ports.Candidacy.IN_TURN);
        assertThat(site.run(5_000).candidacy).isEqualTo(Ports.Candidacy.NEVER);
    }

    @Test
    void shouldBeginARecoveryOnlyAfterAnElectionHasHadItsTime() {
        site.elect(Beacon.NONE).peer(1).with(Trust.COPIED);
        site.peer(2).with(Trust.COPIED);
        site.run(6_000).peer(1).follows(2);
        site.run(3_000).peer(1).follows(Beacon.NONE);

        assertThat(site.step().msUntil(() -> site.beacon().recovery().proposal() != 0)).isEqualTo(2_100);
    }

    private void override() {
        site.silence(STANDBY).elect(Beacon.NONE).run(6_000).report(site.ask(StandbyAction.OVERRIDE, 0, false));
    }

    private long msUntil(final Ports.Candidacy candidacy) {
        return site.msUntil(() -> site.candidacy == candidacy);
    }
}
