package io.everbook.site.protocol;

import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.Consumer;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static org.assertj.core.api.Assertions.assertThat;

/** When a member that starts may vote, and when members that may have lost data begin a generation. */
class AdmissionTest {
    private ScriptedSite site = ScriptedSite.stopped(0);

    @Test
    void shouldWaitForAMajorityOfTheMembers() {
        site.firstMembers = List.of(0, 1, 2, 4, 5);
        site.hearing(STANDBY).start().run(1_000);
        assertThat(site.waitingFor).isEqualTo("2 more of the other sites to respond");
        assertThat(site.isOutage).isFalse();

        assertThat(site.hearing(1).step().waitingFor).isEqualTo("1 more of the other sites to respond");
        assertThat(site.hearing(2).step().calls).containsSubsequence("WAITING", "open", "VOTING", "vote");
        assertThat(site.reason).isEqualTo("an intact majority responds");
        assertThat(site.waitingFor).isEmpty();
    }

    @Test
    void shouldListenForHalfASecondUnlessAllMembersRespond() {
        assertThat(site.hearing(1, STANDBY).start().msUntil(State.VOTING)).isEqualTo(500);
        assertThat(site.hearing(2).start().msUntil(State.VOTING)).isEqualTo(100);
    }

    @Test
    void shouldVoteBesideALeaderAsSoonAsTheConfigurationIsCompatible() {
        site.isCompatible = false;
        site.peer(1).leads();
        assertThat(site.start().step().waitingFor).contains("their configuration");

        site.isCompatible = true;
        assertThat(site.step().reason).isEqualTo("a leader responds");
    }

    @Test
    void shouldAdmitNoClientBeforeTheLogHasRecordedAnOverride() {
        site.hearing(1, 2).start().run(3_000);
        assertThat(site.waitingFor).startsWith("confirmation from site3");
        assertThat(site.isOutage).isTrue();

        assertThat(site.report(site.ask(StandbyAction.OVERRIDE, 0, false))).isEqualTo("without=site3\n");
        assertThat(site.step().state()).isEqualTo(State.VOTING);
        assertThat(site.proposed.members()).isEqualTo(1 << STANDBY);
        assertThat(site.isLeaderKnown).isFalse();
        site.refusal(site.ask(StandbyAction.MOVE, 1, false));
        assertThat(site.shared.isOpen()).as("a refusal of another request").isFalse();

        assertThat(site.elect(1).step().isLeaderKnown).isTrue();
        assertThat(site.appendHolder(STANDBY).shared.isOpen()).as("another decree").isFalse();
        assertThat(site.appendDecree(site.proposed).shared.isOpen()).isTrue();
    }

    @Test
    void shouldBeginAnExchangeWhenAllSitesHaveHadTimeToRespond() {
        site = ScriptedSite.empty(0).hearing(1, STANDBY).start().run(3_000);
        assertThat(site.waitingFor).startsWith("site2 to start");

        site.silence(STANDBY).run(1_000).hearing(2).step();
        assertThat(site.waitingFor).startsWith("confirmation from site3");
        assertThat(site.hearing(STANDBY).start().msUntil(State.VOTING)).isEqualTo(500);
    }

    @Test
    void shouldBeginAnExchangeWithoutAMemberTwoSecondsAfterTheLastArrivalIfConfigured() {
        site = ScriptedSite.empty(0).hearing(STANDBY);
        site.awaitsAllMembers = false;
        site.start().run(5_000).hearing(1).step();

        assertThat(site.msUntil(State.VOTING)).isEqualTo(2_000);
    }

    @Test
    void shouldHaltTradingOnAColdStartOnlyIfConfiguredAndNoMemberHasKeptRunning() {
        assertThat(decreeOnStart(true, member -> member.role = Beacon.STARTING).kind()).isEqualTo(DecreeKind.OUTAGE);
        assertThat(decreeOnStart(false, member -> member.role = Beacon.STARTING)).isNull();
        assertThat(decreeOnStart(true, member -> member.role = Beacon.FOLLOWER)).isNull();
        assertThat(decreeOnStart(true, member -> member.leads().role = Beacon.LEADER)).isNull();
    }

    @Test
    void shouldVoteAfterALossWhenTheOthersHoldWhatWasCommittedAtItsStart() {
        startDamagedBesideLeader();
        assertThat(site.waitingFor).startsWith("a majority of the other members");

        site.peer(1).commitPosition = 400;
        site.peer(2).commitPosition = 299;
        assertThat(site.step().state()).isEqualTo(State.WAITING);
        site.peer(2).commitPosition = 300;
        assertThat(site.step().state()).isEqualTo(State.VOTING);
        assertThat(site.trust()).isEqualTo(Trust.INTACT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"another leader", "no leader", "no follower", "a serving branch"})
    void shouldTakeTheCommitPositionAgainAfterAnInterruption(final String interruption) {
        startDamagedBesideLeader();
        site.peer(1).commitPosition = 400;
        switch (interruption) {
            case "another leader" -> site.elect(2);
            case "no leader" -> site.elect(Beacon.NONE);
            case "no follower" -> site.peer(2).follows(Beacon.NONE);
            default -> site.peer(4).in(History.FIRST.withExchangeId(7)).leads();
        }
        site.step().silence(4).run(400).elect(1).step();

        site.peer(2).commitPosition = 300;
        assertThat(site.step().state()).isEqualTo(State.WAITING);
        site.peer(2).commitPosition = 400;
        assertThat(site.step().state()).isEqualTo(State.VOTING);
    }

    /** A follower of an older build may name no leader. */
    @ParameterizedTest
    @CsvSource({"0, 1, 0, VOTING", "0, -1, 0, VOTING", "0, 0, 0, WAITING", "0, 1, -1, WAITING", "-1, 1, 0, WAITING"})
    void shouldCountOnlyMembersThatHaveCaughtUpWithThatLeader(
        final int leaderHops, final int followed, final int followerHops, final State state) {
        site.isCopy = true;
        site.peer(1).leads().hops = leaderHops;
        site.peer(2).follows(followed).hops = followerHops;

        assertThat(site.start().step().state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"POWER_CUT, its machine went down", "COPIED, its directory is a copy or has gone back",
        "LOST, its directory was empty or restored"})
    void shouldNotElectALeaderWithAMemberThatMayHaveLostData(final Trust trust, final String cause) {
        site.peer(1).with(trust);
        site.hearing(STANDBY).start().run(11_000);

        assertThat(site.waitingFor).contains("site1 may have lost acknowledged commands (" + cause + ")")
            .endsWith("site.acceptLostTail");
    }

    @Test
    void shouldLeaveTheElectionToAnIntactMajorityAfterALoss() {
        site.hasLostUnsyncedLog = true;
        site.acceptsLostTail = true;

        assertThat(site.hearing(1, 2, STANDBY).start().run(3_000).waitingFor).startsWith("a leader to respond");
    }

    @ParameterizedTest
    @CsvSource({"20, 200, 0, VOTING", "20, 201, 0, WAITING", "20, 201, 20, VOTING", "21, 201, 20, WAITING"})
    void shouldNotElectALeaderWhoseLogLacksARecordOfThisGeneration(
        final long sequence, final long logPosition, final long begunAfter, final State state) {
        site.store(moved(FIRST, 0, 0b111, begunAfter)).hearing(1, 2).peer(STANDBY).holds(sequence);
        site.peer(STANDBY).logPosition = logPosition;

        assertThat(site.start().step().state()).isEqualTo(state);
        assertThat(site.waitingFor.contains("site3 holds records that the members' logs lack"))
            .isEqualTo(state == State.WAITING);
    }

    @ParameterizedTest
    @CsvSource({"2, VOTING", "1, WAITING"})
    void shouldNotTakeALongTailOfAnEarlierTermForAStandbysRecord(final long term, final State state) {
        site.hearing(1, 2).peer(STANDBY).holds(5).term = 2;
        site.peer(2).term = term;

        assertThat(site.start().step().state()).isEqualTo(state);
    }

    @Test
    void shouldRecoverOnlyWithTheConsentOfAMajority() {
        assertThat(recovers(Trust.LOST, each -> each.peer(1).with(Trust.LOST))).isFalse();
        assertThat(recovers(Trust.LOST, each -> each.peer(1).with(Trust.LOST).acceptsLostTail = true)).isFalse();
        assertThat(recovers(Trust.INTACT, each -> each.peer(1).with(Trust.LOST).acceptsLostTail = true)).isTrue();
        assertThat(recovers(Trust.LOST, each -> each.hearing(1).acceptsLostTail = true)).isTrue();
        assertThat(recovers(Trust.INTACT, each -> each.hearing(1, 2).peer(STANDBY).holds(21))).isFalse();
        assertThat(recovers(Trust.LOST, each -> each.with(own -> own.acceptsLostTail = true).peer(1).follows(2)))
            .as("a member follows a leader").isFalse();
    }

    @Test
    void shouldRecoverWithoutConsentIfAllMembersRespondAndNoneIsWorseThanACopy() {
        assertThat(recovers(Trust.COPIED, each -> each.hearing(2).peer(1).with(Trust.COPIED))).isTrue();
        assertThat(recovers(Trust.COPIED, each -> each.peer(1).with(Trust.COPIED))).isFalse();
        assertThat(recovers(Trust.COPIED, each -> each.hearing(2).peer(1).with(Trust.LOST))).isFalse();
    }

    @Test
    void shouldAcceptAConsentThatWasLeftInTheFileOnlyIfAllMembersRespond() {
        site.files.put("incomplete", "LOST");
        site.acceptsLostTail = true;
        site.hearing(1).peer(STANDBY).spent = 0b001;
        assertThat(site.start().run(11_000).waitingFor).endsWith("after one start without it");

        site.peer(2).with(Trust.LOST);
        assertThat(site.msUntil(State.ABSTAINING)).isPositive();
        assertThat(recovers(Trust.LOST, each -> each.with(own -> own.acceptsLostTail = true).peer(1).spent = 0b110))
            .as("the consents of other members").isTrue();
    }

    @Test
    void shouldRecoverLaterWhileAMemberIsMissingAndCountFromTheLastArrival() {
        startRecovery();
        assertThat(site.msUntil(() -> site.beacon().recovery().proposal() != 0)).isEqualTo(10_100);

        startRecovery();
        site.run(5_000).peer(2).with(Trust.LOST);
        assertThat(site.step().msUntil(() -> site.beacon().recovery().proposal() != 0)).isEqualTo(2_100);
    }

    @Test
    void shouldCountTheTimeOfARecoveryFromTheConsent() {
        site.peer(1).with(Trust.LOST);
        site.peer(2).with(Trust.LOST);
        site.hearing(STANDBY).start().run(5_000).peer(1).acceptsLostTail = true;

        assertThat(site.msUntil(() -> site.beacon().recovery().proposal() != 0)).isEqualTo(2_100);
    }

    @ParameterizedTest
    @CsvSource({"19, 20, site1", "20, 20, site0", "20, 21, site2"})
    void shouldLeaveARecoveryToTheLongestJournalAndThenTheLowestId(
        final long ofFirst, final long ofLast, final String founder) {
        site = ScriptedSite.stopped(1);
        site.isCopy = true;
        site.hearing(STANDBY).peer(0).with(Trust.COPIED).holds(ofFirst);
        site.peer(2).with(Trust.COPIED).holds(ofLast);

        assertThat(site.start().run(1_000).waitingFor).startsWith(founder + " to start a new generation");
        assertThat(site.run(2_000).state() == State.ABSTAINING).isEqualTo(founder.equals("site1"));
    }

    @Test
    void shouldNotRecoverWithoutRecordsOrBelowTheSafeMark() {
        site = ScriptedSite.empty(0).hearing(STANDBY);
        site.acceptsLostTail = true;
        site.peer(1).with(Trust.LOST).acceptsLostTail = true;
        assertThat(site.start().run(1_000).waitingFor).startsWith("a site with records");

        site.peer(STANDBY).holds(5).safe = new RecordId(6, 0);
        assertThat(site.step().waitingFor).startsWith("a site that holds the safe records up to sequence 6");
    }

    @ParameterizedTest
    @CsvSource({"31, WAITING", "32, VOTING"})
    void shouldAcceptALostTailWithinItsGenerationIfAMemberCannotVoteInAnother(final int id, final State state) {
        site.firstMembers = List.of(0, 1, id);
        site.listing(0, 1, id);
        startRecovery();

        assertThat(site.run(1_000).state()).isEqualTo(state);
    }

    @Test
    void shouldCountTheTimeOfARecoveryAgainAfterAnotherMembersProposal() {
        startRecovery();
        site.run(9_000).peer(1).proposal = 7;
        site.step().peer(1).proposal = 0;

        assertThat(site.step().msUntil(() -> site.beacon().recovery().proposal() != 0)).isEqualTo(10_100);
    }

    private void startDamagedBesideLeader() {
        site.isCopy = true;
        site.peer(1).leads().commitPosition = 300;
        site.peer(2).follows(1).commitPosition = 100;
        site.start().step();
    }

    private void startRecovery() {
        site.isCopy = true;
        site.acceptsLostTail = true;
        site.hearing(1, STANDBY).start().step();
    }

    private static boolean recovers(final Trust own, final Consumer<ScriptedSite> others) {
        final ScriptedSite site = ScriptedSite.stopped(0).hearing(STANDBY).with(others);
        site.files.put("incomplete", own == Trust.INTACT ? "" : own.name());
        return site.start().run(600).jump(10_000).step().state() == State.ABSTAINING;
    }

    private static ControlCommand decreeOnStart(final boolean halts, final Consumer<ScriptedPeer> member) {
        final ScriptedSite site = ScriptedSite.stopped(0).hearing(STANDBY);
        site.haltsOnColdStart = halts;
        member.accept(site.peer(1));
        site.start().msUntil(State.VOTING);
        return site.proposed;
    }
}
