package io.everbook.site.protocol;

import io.everbook.api.SetSafety;
import io.everbook.client.history.Lineage;
import io.everbook.engine.Genesis;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.checksum;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

/** The steps of a promotion, a recovery and a planned migration, and what makes each of them refuse. */
class TakeoverTest {
    private static final String OVERTAKEN = "another generation has begun in the meantime";
    private static final int NEW_MEMBERS = 0b1011;

    private ScriptedSite site = ScriptedSite.stopped(STANDBY).appendHolder(STANDBY);
    private CompletableFuture<AdminRequest.Response> response;

    @Test
    void shouldSyncAndReportAPromotionBeforeItBeginsTheGeneration() {
        site.serve(1).appendCommand(new SetSafety()).peer(1).holds(30);
        site.peers.commands().put(Genesis.OPERATOR_SESSION, 4L);
        loseMembers();
        final Instant received = Instant.EPOCH.plusNanos(site.nowNs + site.logOffsetNs);
        promote(0, false).run(1_000);

        assertThat(site.calls).containsSubsequence(
            "sync", "write promotion-35.txt", "stopCopying", "write history", "write generation", "VOTING", "found");
        assertThat(site.shared.generation()).isEqualTo(
            new Generation(35, 0b1000, 22, checksum(22), false, true, new Attribution("alice", "drill")));
        assertThat(site.appendStart().step().beacon().recovery().proposal()).isZero();
        assertThat(response).isNotDone();
        assertThat(site.elect(STANDBY).report(response).lines()).containsExactly("site=site3", "generation=35",
            "members=site3", "received=" + received, "person=alice", "reason=drill", "planned=false", "forced=false",
            "outage=true", "lastSequence=22", "behind=8", "file=dir/promotion-35.txt", "leader=site3", "leaderMs=1300",
            "session.1=participant 1 loggedOn true keptCommand 1 knownCommand 4 keptEvent "
                + site.engine.outage().sessions().get(0).lastEvent());
    }

    @Test
    void shouldTakeNoRequestBeforeBeaconsCouldArriveAndKeepTradingIfAsked() {
        site.start().ask(new AdminRequest(StandbyAction.PROMOTE, 0, false, true, Attribution.NONE), false);

        assertThat(site.msUntil(() -> site.generation() == 35)).isEqualTo(2_200);
        assertThat(site.shared.generation().isOutage()).isFalse();
    }

    @Test
    void shouldSayWhereTheReportIsIfTheNewGenerationFindsNoLeader() {
        site.start().leader = STANDBY;

        assertThat(promote(0, false).refusal(response))
            .contains("generation 35 has begun, but its members (site3) have no leader", "dir/promotion-35.txt");
    }

    @Test
    void shouldNotPromoteBesideALeaderEvenByForce() {
        site.serve(1);
        assertThat(promote(0, true).refusal(response)).startsWith("site1 leads");

        site.silence(1).run(400);
        assertThat(promote(0, true).refusal(response)).as("a member follows it").startsWith("site1 leads");

        site.elect(Beacon.NONE);
        assertThat(promote(0, true).elect(2).refusal(response)).as("it was just elected").startsWith("site2 leads");
    }

    @Test
    void shouldPromoteBesideAMajorityWithRecordsOnlyByForce() {
        site.serve(1).elect(Beacon.NONE).peer(2).holds(0);
        assertThat(promote(0, false).refusal(response)).startsWith("2 of 3 members respond");

        site.peer(1).holds(0);
        assertThat(promote(0, false).step().generation()).isEqualTo(35);
    }

    @Test
    void shouldPromoteAMemberOnlyByForceAndStopItsVoteFirst() {
        site = ScriptedSite.stopped(0).appendHolder(STANDBY).serve(1).elect(Beacon.NONE);
        assertThat(promote(0, false).refusal(response)).isEqualTo("site0 was not promoted: another site holds the"
            + " promotion right (site3). --force overrides this check. Warning: " + PromotionBlocker.OF_ANOTHER.risk());

        assertThat(promote(0, true).state()).isEqualTo(State.ABSTAINING);
        assertThat(site.step().state()).isEqualTo(State.VOTING);
        assertThat(site.generation()).isEqualTo(32);
    }

    @Test
    void shouldRefuseWhatForceCannotOverride() {
        site.start().obstacle = PromotionBlocker.QUARANTINED;

        assertThat(promote(0, true).refusal(response)).endsWith("its next sequence is in quarantine");
    }

    @Test
    void shouldTakeOnlyMembersThatRespondWithRecordsAndTheSameConfiguration() {
        site.start().peer(1).holds(0);
        site.peer(2).agreement = 1;

        assertThat(promote(0b0010, true).refusal(response)).startsWith("the members must include site3");
        assertThat(promote(0b1001, true).refusal(response)).startsWith("site0 cannot become a member: it is unreach");
        assertThat(promote(0b1010, true).refusal(response)).startsWith("site1 cannot become a member: it is unreach");
        assertThat(promote(0b1100, true).refusal(response)).startsWith("site2 cannot become a member: its config");
    }

    @Test
    void shouldCopyWhatAnotherSiteHoldsAndThenCheckTheRightAgain() {
        site.start().jump(2_100).peer(0).holds(22);
        assertThat(promote(0, false).run(5_000).generation()).isZero();

        assertThat(site.appendHolder(4).refusal(response)).contains("another site holds the promotion right");
    }

    @Test
    void shouldNotPromoteBesideAMajorityThatReturnedWhileItCopied() {
        site.start().jump(2_100).peer(0).holds(22);
        promote(0, false).run(1_000).hearing(1).append(22);

        assertThat(site.refusal(response)).startsWith("2 of 3 members respond");
        assertThat(site.generation()).isZero();
    }

    @Test
    void shouldDiscardRecordsThatItCannotCopyOnlyByForce() {
        site.start().jump(2_100).peer(0).holds(22);
        assertThat(promote(0, false).refusal(response)).contains("could not copy them in 20 s");

        assertThat(promote(0, true).msUntil(() -> site.generation() == 35)).isEqualTo(20_200);
    }

    @Test
    void shouldGiveWayToAGenerationThatBeginsWhileItCopies() {
        site.start().jump(2_100).peer(0).holds(30);
        promote(0, true).run(300).peer(0).in(promoted(FIRST, 0, 1, 30, 7));

        assertThat(site.msUntil(response::isDone)).isEqualTo(100);
        assertThat(site.refusal(response)).startsWith(OVERTAKEN);
    }

    @Test
    void shouldNotPromoteWhileItKnowsOfASuccessorOrAnotherProposal() {
        site.unknownSites = Set.of(4);
        site.start().jump(2_100).peer(0).in(moved(FIRST, 0, 0b10001, 30));
        assertThat(promote(0, true).refusal(response)).startsWith(OVERTAKEN);

        site.peer(0).in(FIRST);
        promote(0, true).peer(0).proposal = 7;
        assertThat(site.refusal(response)).startsWith(OVERTAKEN);
    }

    @Test
    void shouldLetDamagedMembersPromiseBeforeTheyJoin() {
        site.start().jump(2_100).hearing(4).peer(0).with(Trust.LOST);
        assertThat(promote(0b1001, false).run(1_000).generation()).isZero();
        final long proposal = site.beacon().recovery().proposal();

        site.peer(0).promise = proposal;
        assertThat(site.run(200).shared.history().lineage().lastPromotionNs()).isPositive().isEqualTo(proposal);
    }

    @Test
    void shouldOutbidAnEarlierProposalAndYieldToALaterOne() {
        final long aheadNs = 2 * site.logOffsetNs;
        site.start().jump(2_100).peer(0).proposal = aheadNs;
        assertThat(promote(0, true).beacon().recovery().proposal()).isEqualTo(aheadNs + 1);
        assertThat(site.refusal(response)).startsWith("not every site has stopped voting");

        promote(0, true).peer(0).proposal = aheadNs + 2;
        assertThat(site.refusal(response)).startsWith(OVERTAKEN);
    }

    @Test
    void shouldNumberAPromotionAfterAHandOverThatItCannotComplete() {
        site.appendHandOver(0, 0b1).start().jump(2_100);

        assertThat(promote(0, true).step().shared.history().lineage().links()).extracting(Lineage.Link::generation)
            .containsExactly(0, 32, 67);
    }

    @ParameterizedTest
    @CsvSource({"32704, 32767", "32736, 0"})
    void shouldResolveAForkOnlyIfANumberAboveBothBranchesIsLeft(final int rival, final int number) {
        site = ScriptedSite.stopped(31).listing(0, 31).store(promoted(FIRST, 1, 0b1, 10, 7)).start().jump(2_100);
        site.peer(0).in(FIRST.extend(Generation.planned(rival, 1, 5, 0), 0, List.of()));

        assertThat(promote(0, true).step().generation()).isEqualTo(number == 0 ? 33 : number);
        assertThat(response.isDone()).isEqualTo(number == 0);
    }

    @Test
    void shouldResolveAForkOnlyByAForcedPromotionAndNeverWithAnotherExchange() {
        serveForked(0, 1);
        assertThat(site.refusal(site.ask(StandbyAction.MOVE, 0b111, true))).startsWith("FORK: site4 is in generation");
        site.elect(Beacon.NONE);
        assertThat(promote(0, false).refusal(response)).startsWith("FORK");

        site.elect(1).peer(4).in(History.FIRST.withExchangeId(7)).follows(Beacon.NONE);
        assertThat(promote(0, true).beacon().recovery().proposal()).isZero();
        assertThat(site.refusal(response)).startsWith("FORK: site4 belongs to exchange 7");
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0, 7", "0, 1, 3, 3", "3, 1, 11, 11"})
    void shouldStopAServingBranchAndThenReplaceBoth(
        final int id, final int leader, final int sites, final int members) {
        serveForked(id, leader);
        if (members == 0b11) {
            site.silence(2).run(400);
        }
        promote(sites, true).run(300);
        assertThat(site.generation()).isEqualTo(33);

        promiseAll().run(200);
        assertThat(site.generation()).isEqualTo(64 + id);
        assertThat(site.shared.generation().members()).isEqualTo(members);
        assertThat(site.shared.generation().isOutage()).isFalse();
        assertThat(site.shared.history().lineage().lastPromotionNs()).isEqualTo(Long.MAX_VALUE / 2 + 1);
        assertThat(site.fork).isEmpty();
        site.appendStart().with(each -> each.leader = id).report(response);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 1, 1", "0, 0, 1, 2", "3, 1, 0, 2"})
    void shouldNotReplaceAServingBranchWithoutItsLeaderAndAMajority(
        final int id, final int leader, final int silent, final int alsoSilent) {
        serveForked(id, leader);
        site.silence(silent, alsoSilent).run(400);
        promote(1 << id, true);

        assertThat(promiseAll().refusal(response)).startsWith("the leader or a majority");
    }

    @Test
    void shouldCheckAServingBranchAgainAfterItHasCopied() {
        serveForked(0, 1);
        site.peer(1).holds(30);
        promote(1, true);
        assertThat(promiseAll().run(200).silence(1).refusal(response)).startsWith("a member has stopped responding");

        serveForked(0, 1);
        promote(1, true);
        promiseAll().step().obstacle = PromotionBlocker.QUARANTINED;
        assertThat(site.refusal(response)).contains("quarantine");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRecoverWithTheSameMembersOnceAllHavePromised(final boolean halts) {
        beginRecovery(halts);
        assertThat(site.run(1_000).generation()).isZero();

        assertThat(promiseAll().run(200).shared.generation()).extracting(
            Generation::number, Generation::members, Generation::isOutage).containsExactly(32, 0b111, halts);
        assertThat(site.state()).isEqualTo(State.VOTING);
        assertThat(site.events).noneMatch(event -> event.contains("postponed"));
    }

    @Test
    void shouldPostponeARecoveryWhoseGroundsHaveChanged() {
        assertThat(postponement(each -> each.silence(2).jump(400))).endsWith("the set of responding sites has changed");
        assertThat(postponement(each -> each.silence(STANDBY).jump(400))).contains("has changed");
        assertThat(postponement(each -> each.peer(1).safe = new RecordId(30, 0))).contains("has changed");
        assertThat(postponement(each -> each.responding.values().forEach(peer -> peer.with(Trust.INTACT))))
            .contains("has changed");
        assertThat(postponement(each -> each.peer(1).with(Trust.LOST))).as("it now needs consent").contains("changed");
        assertThat(postponement(each -> each.obstacle = PromotionBlocker.QUARANTINED)).contains("quarantine");
        assertThat(postponement(each -> each.peer(STANDBY).holds(30))).contains("could not copy them");
    }

    @Test
    void shouldCancelARecoveryForAnOperatorsRequest() {
        beginRecovery(false);

        assertThat(site.refusal(site.ask(StandbyAction.MOVE, 1, false))).contains("knows of no leader");
        assertThat(site.beacon().recovery().proposal()).isZero();
    }

    @Test
    void shouldHandOverWhenOldAndNewMembersHaveSyncedAndReportTheMigration() {
        beginMove();
        assertThat(site.beacon().called()).isEqualTo(0b1111);
        site.peer(1).holds(25);
        assertThat(site.run(1_000).proposed).as("it is catching up").isNull();

        assertThat(site.append(25).step().proposed).extracting(ControlCommand::kind, ControlCommand::members)
            .containsExactly(DecreeKind.HAND_OVER, NEW_MEMBERS);
        site.appendDecree(site.proposed).run(6_000);
        site.responding.values().forEach(peer -> peer.hasSynced(26));
        assertThat(site.step().generation()).isEqualTo(35);
        assertThat(site.beacon().called()).isZero();
        assertThat(site.state()).isEqualTo(State.VOTING);
        assertThat(site.appendStart().report(response)).contains("planned=true\n", "lastSequence=26\n", "leader=site1");
    }

    @Test
    void shouldHandOverAfterThreeSecondsEvenIfItHasNotCaughtUp() {
        beginMove();
        site.peer(1).holds(25);

        assertThat(site.msUntil(() -> site.proposed != null)).isEqualTo(3_200);
        assertThat(site.refusal(response)).startsWith("the planned migration was not confirmed");
    }

    @Test
    void shouldNotHandOverToSitesThatAreBehindOrDamaged() {
        assertThat(refusalOfMove(each -> each.peer(0).holds(20))).startsWith("not all of site0,site1,site3");
        assertThat(refusalOfMove(each -> each.peer(0).with(Trust.LOST))).startsWith("not all of");
        assertThat(refusalOfMove(each -> each.responding.values().forEach(peer -> peer.hasSynced(22))))
            .startsWith("not all of");
        assertThat(refusalOfMove(each -> each.synced = 20)).contains("did not sync");
        assertThat(refusalOfMove(each -> each.peer(0).synced = 20)).contains("did not sync");
        assertThat(refusalOfMove(each -> each.peer(0).agreement = 1)).contains("configuration differs");
    }

    @Test
    void shouldNotHandOverBeforeAMajorityOfTheOldMembersHasSynced() {
        site = ScriptedSite.stopped(0).appendHolder(STANDBY).serve(1);
        site.synced = site.sequence();
        site.ask(StandbyAction.MOVE, 0b1, false);
        site.peer(1).synced = site.sequence() - 1;
        assertThat(site.run(1_000).proposed).isNull();

        site.peer(1).synced = site.sequence();
        assertThat(site.step().proposed).isNotNull();
    }

    @Test
    void shouldCheckTheMembersAgainBeforeItHandsOver() {
        beginMove();
        site.peer(0).agreement = 1;

        assertThat(site.refusal(response)).contains("configuration differs");
    }

    @Test
    void shouldNotHandOverToASiteThatLostDataDuringTheSync() {
        beginMove();
        site.peer(0).with(Trust.POWER_CUT);

        assertThat(site.refusal(response)).startsWith("not all of site0,site1,site3");
    }

    @ParameterizedTest
    @CsvSource({"1, 11", "3, 9"})
    void shouldNotReportAnotherMigrationAsItsOwn(final int founder, final int members) {
        beginMove();
        site.step().peer(1).in(moved(FIRST, founder, members, site.sequence()));

        assertThat(site.refusal(response)).startsWith(OVERTAKEN);
    }

    @Test
    void shouldKeepVotingWhileItWaitsTwoSecondsForTheLeaderToGo() {
        site = ScriptedSite.stopped(0).serve(1);

        assertThat(promote(0, true).msUntil(response::isDone)).isEqualTo(2_100);
        assertThat(site.calls).doesNotContain("close");
    }

    @Test
    void shouldCountItselfTowardsAMajorityThatMayElectALeader() {
        site = ScriptedSite.stopped(0).appendHolder(0).hearing(1).start().jump(2_100);

        assertThat(promote(0, false).refusal(response)).startsWith("2 of 3 members respond");
    }

    private ScriptedSite promote(final int members, final boolean isForced) {
        response = site.ask(StandbyAction.PROMOTE, members, isForced);
        return site.step();
    }

    private void loseMembers() {
        site.elect(Beacon.NONE).step().silence(0, 1, 2).run(400);
    }

    private ScriptedSite promiseAll() {
        site.responding.values().forEach(peer -> peer.promise = site.beacon().recovery().proposal());
        return site;
    }

    /** Site 4 is on a branch that does not serve, and whose clock was far ahead. */
    private void serveForked(final int id, final int leader) {
        site = ScriptedSite.stopped(id).store(promoted(FIRST, 1, 0b111, RECORDS, 7)).appendStart();
        site.appendHolder(STANDBY).serve(leader).peer(4).in(promoted(FIRST, 4, 0b10000, 10, Long.MAX_VALUE / 2));
    }

    private void beginRecovery(final boolean halts) {
        site = ScriptedSite.stopped(0).hearing(STANDBY);
        site.isCopy = true;
        site.haltsOnColdStart = halts;
        site.peer(1).with(Trust.COPIED);
        site.peer(2).with(Trust.COPIED);
        site.start().msUntil(State.ABSTAINING);
    }

    private String postponement(final Consumer<ScriptedSite> change) {
        beginRecovery(false);
        site.events.clear();
        promiseAll().step().with(change);
        site.msUntil(() -> site.events.stream().anyMatch(event -> event.startsWith("recovery postponed")));
        return String.join("\n", site.events);
    }

    /** The request has been taken, and all sites will have synced at the next step. */
    private void beginMove() {
        site.serve(1).responding.values().forEach(peer -> peer.hasSynced(site.sequence()));
        response = site.ask(StandbyAction.MOVE, NEW_MEMBERS, false);
        site.step().synced = site.sequence();
    }

    private static String refusalOfMove(final Consumer<ScriptedSite> change) {
        final ScriptedSite site = ScriptedSite.stopped(STANDBY).appendHolder(STANDBY).serve(1);
        site.synced = site.sequence() + 1;
        site.responding.values().forEach(peer -> peer.hasSynced(site.sequence()));
        return site.with(change).refusal(site.ask(StandbyAction.MOVE, NEW_MEMBERS, false));
    }
}
