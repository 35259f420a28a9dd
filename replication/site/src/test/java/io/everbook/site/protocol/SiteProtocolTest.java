package io.everbook.site.protocol;

import io.everbook.client.history.LineageCodec;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Set;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.at;
import static io.everbook.site.protocol.ScriptedSite.checksum;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

/** How a site moves from one generation to the next, and what it announces and stores on the way. */
class SiteProtocolTest {
    private ScriptedSite site = ScriptedSite.stopped(0);

    @Test
    void shouldAnnounceItsRoleAndItsProgress() {
        site.commitPosition = 150;
        assertThat(site.start().step().beacon()).extracting(Beacon::role, Beacon::hops, Beacon::position)
            .containsExactly(Beacon.STARTING, Beacon.NONE,
                new Beacon.Position(new RecordId(RECORDS, checksum(RECORDS)), at(200), 0, at(0), at(200),
                    RecordId.NONE));
        assertThat(site.serve(0).beacon()).extracting(Beacon::role, Beacon::hops, Beacon::leader)
            .containsExactly(Beacon.LEADER, 0, 0);
        assertThat(site.beacon().position().committed().position()).isEqualTo(150);

        site.isCaughtUp = false;
        assertThat(site.elect(1).step().beacon()).extracting(Beacon::role, Beacon::hops, Beacon::leader)
            .containsExactly(Beacon.FOLLOWER, Beacon.NONE, 1);
        assertThat(site.elect(Beacon.NONE).step().beacon().role()).isEqualTo(Beacon.FOLLOWER);
    }

    @Test
    void shouldAnnounceThatItHasNoLeaderBeforeItLeavesTheLogForAProposal() {
        site.serve(1).onClose = () -> site.calls.add("leader " + site.beacon().leader() + " " + site.shared.isOpen());
        site.peer(1).proposal = 7;

        assertThat(site.step().calls).containsSubsequence("close", "leader -1 false", "ABSTAINING", "startCopying");
        assertThat(site.beacon().recovery().promise()).isEqualTo(7);
        assertThat(site.beacon().position().logEnd().position()).isEqualTo(200);
        assertThat(site.beacon().role()).isEqualTo(Beacon.STANDBY);

        site.peer(1).proposal = 0;
        assertThat(site.step().calls).endsWith("stopCopying", "WAITING", "open", "VOTING", "vote");
        assertThat(site.shared.isOpen()).isTrue();
    }

    @Test
    void shouldKeepVotingUntilAMajorityHasSyncedTheHandOver() {
        site.serve(0).appendHandOver(1, 0b1011).synced = 21;
        site.peer(1).hasSynced(20);
        site.peer(STANDBY).hasSynced(21);
        assertThat(site.step().state()).isEqualTo(State.HANDING_OVER);
        assertThat(site.calls).contains("startSync").doesNotContain("close");
        assertThat(site.beacon()).extracting(Beacon::called, Beacon::leader, Beacon::hops)
            .containsExactly(0b1011, Beacon.NONE, Beacon.NONE);
        assertThat(site.shared.serves(0)).isFalse();

        site.peer(1).hasSynced(21);
        site.unknownSites = Set.of(STANDBY);
        assertThat(site.step().generation()).as("it lacks the address of a member").isZero();

        site.unknownSites = Set.of();
        assertThat(site.step().calls).containsSubsequence("close", "write history", "write positions", "found");
        assertThat(site.shared.history()).isEqualTo(moved(FIRST, 1, 0b1011, 21));
        assertThat(site.logGeneration).isEqualTo(33);
        assertThat(site.shared.serves(0)).isTrue();
        assertThat(site.shared.serves(35)).isFalse();
    }

    @Test
    void shouldNotCompleteAHandOverAfterAPromise() {
        site.serve(1).peer(1).proposal = 7;
        site.step().appendHandOver(1, 0b111).synced = 21;
        site.peer(1).hasSynced(21);

        assertThat(site.step().generation()).isZero();
    }

    @Test
    void shouldKeepItsAncestryIfAnOlderBuildAnnouncesTheGenerationThatItHandsOverTo() {
        final History first = moved(FIRST, 1, 0b111, 10);
        final History next = moved(first, 1, 0b111, 22);
        site.store(first).appendStart().serve(1).appendHandOver(1, 0b111);
        site.peer(1).in(History.withoutAncestors(next.generation()));

        assertThat(site.step().shared.history()).isEqualTo(next);
    }

    @Test
    void shouldWaitForTheLastRecordsBeforeAMigrationWhileTheyArrive() {
        site.serve(1).append(21).step().peer(1).in(moved(FIRST, 1, 0b111, 30));
        assertThat(site.msUntil(State.CATCHING_UP)).isEqualTo(500);
        assertThat(site.calls).contains("startCopying 30");
        assertThat(site.beacon().position().logEnd().position()).isZero();
        assertThat(site.msUntil(() -> !site.protocol.isUrgent())).isEqualTo(2_000);

        assertThat(site.append(30).step().reason).isEqualTo("it has just seen this generation begin");
    }

    @ParameterizedTest
    @CsvSource({"true, 7, 21", "true, 6, 30", "false, 7, 30"})
    void shouldWaitForNoRecordsIfItHasAllOrGetsNoVoteOrTheGenerationWasPromoted(
        final boolean isPlanned, final int members, final long sequence) {
        site.serve(1).append(21).step().elect(Beacon.NONE).peer(1)
            .in(isPlanned ? moved(FIRST, 1, members, sequence) : promoted(FIRST, 1, members, sequence, 7));

        assertThat(site.step().generation()).isEqualTo(33);
    }

    @ParameterizedTest
    @CsvSource({"4900, 0, VOTING", "5000, 0, WAITING", "100, 4900, VOTING", "100, 5000, WAITING"})
    void shouldSkipItsAdmissionOnlyWithinFiveSecondsOfSeeingTheGenerationBegin(
        final long unseenMs, final long copyingMs, final State state) {
        site.serve(1).elect(Beacon.NONE).silence(2, STANDBY).peer(1).in(promoted(FIRST, 1, 0b10011, 21, 7));
        site.jump(unseenMs).append(21).jump(copyingMs);

        assertThat(site.state()).isEqualTo(state);
    }

    @Test
    void shouldNeedItsAdmissionIfItHasJustStartedOrSeesAFork() {
        site.nowNs = 0;
        site.peer(1).in(promoted(FIRST, 1, 0b111, RECORDS, 7));
        assertThat(site.start().jump(0).state()).isEqualTo(State.WAITING);

        site = ScriptedSite.stopped(0).serve(1).elect(Beacon.NONE);
        site.peer(1).in(promoted(FIRST, 1, 0b111, RECORDS, 7));
        site.peer(4).in(History.FIRST.withExchangeId(7));
        assertThat(site.step().state()).isEqualTo(State.WAITING);
    }

    @Test
    void shouldLetTheLogFillAnEmptyJournal() {
        assertThat(ScriptedSite.empty(0).store(moved(FIRST, 1, 0b111, 30)).start().step().state())
            .isEqualTo(State.WAITING);
    }

    @Test
    void shouldKeepAnOverrideOnlyForTheGenerationThatItHasPromised() {
        site.hearing(1).start().report(site.ask(StandbyAction.OVERRIDE, 0, false));
        site.protocol.view.decree(DecreeKind.OUTAGE, 0, 0, Attribution.NONE, true);
        site.peer(1).proposal = 7;
        site.step().peer(1).in(promoted(FIRST, 1, 0b111, RECORDS, 7)).proposal = 0;

        assertThat(site.step().shared.decrees()).extracting(ControlCommand::kind).containsExactly(DecreeKind.OVERRIDE);
    }

    @Test
    void shouldKeepItsLogAsEvidenceOnceItIsSupersededAndStillLearnOfLaterGenerations() {
        final History promoted = promoted(FIRST, STANDBY, 0b1000, 10, 7);
        site.serve(1).elect(Beacon.NONE).peer(STANDBY).in(promoted).leads();
        assertThat(site.step().reason).startsWith("superseded by generation 35, which site3 began after sequence 10");
        assertThat(site.shared.isAbandoned()).isFalse();
        assertThat(site.shared.serves(0)).isFalse();

        site.peer(STANDBY).in(promoted(promoted, STANDBY, 0b1001, 15, 8)).follows(Beacon.NONE);
        site.peer(4).in(History.FIRST.withExchangeId(7));
        assertThat(site.start().step().generation()).isEqualTo(67);
        assertThat(site.state()).isEqualTo(State.SUPERSEDED);
        assertThat(site.beacon().role()).isEqualTo(Beacon.SUPERSEDED);
        assertThat(site.fork).isEmpty();
        assertThat(site.logGeneration).isZero();
    }

    @Test
    void shouldReportThatItsWholeGenerationWasDropped() {
        final History own = promoted(FIRST, 1, 0b111, RECORDS, 7);
        site.store(own).appendStart().peer(STANDBY).in(promoted(own, STANDBY, 0b1000, 10, 8)).leads();

        assertThat(site.start().step().shared.isAbandoned()).isTrue();
    }

    @Test
    void shouldTakeNoPartInAGenerationBeforeTheOneThatItWasSeededFrom() {
        site.seededGeneration = 33;
        assertThat(site.hearing(1, 2, STANDBY).start().step().state()).isEqualTo(State.STARTING);
        assertThat(site.waitingFor).isEmpty();
        site.peer(2).leads();
        assertThat(site.step().waitingFor).startsWith("generation 33, from which this site was seeded");

        site.peer(2).follows(Beacon.NONE);
        site.peer(1).in(moved(FIRST, 1, 0b110, RECORDS));
        assertThat(site.step().state()).isEqualTo(State.STANDBY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotReplayACopiedJournalBeforeItKnowsTheOriginOfItsExchange(final boolean endsInTheEmbeddedExchange) {
        final History converted = moved(FIRST, 0, 0b111, RECORDS);
        site = ScriptedSite.empty(STANDBY).append(RECORDS);
        site.wasEmbedded = endsInTheEmbeddedExchange;
        if (!endsInTheEmbeddedExchange) {
            site.appendStart(converted);
        }
        assertThat(site.start().step().state()).isEqualTo(State.STARTING);
        assertThat(site.waitingFor).isEqualTo("a site of the exchange from which this standby's journal was copied");

        site.peer(1).in(converted);
        assertThat(site.step().state()).isEqualTo(State.STANDBY);
    }

    @Test
    void shouldWriteBothFilesOfALaterGenerationWhenItStarts() {
        site.files.put("generation", moved(FIRST, 1, 0b111, RECORDS).generation().render());
        assertThat(site.start().files.get("history")).contains("link=33");
        assertThat(site.logGeneration).isEqualTo(33);

        assertThat(ScriptedSite.empty(STANDBY).start().files).doesNotContainKey("history");
    }

    @Test
    void shouldSyncTheFirstRecordBeforeItStoresTheExchangesId() {
        site = ScriptedSite.empty(0).start().append(5);
        site.unjournaled = 5;
        assertThat(site.step().calls).doesNotContain("sync");
        site.unjournaled = 0;
        assertThat(site.shared.announcement()).isEqualTo(LineageCodec.announcement(FIRST.lineage()));

        assertThat(site.run(200).calls).containsSubsequence("sync", "write history").containsOnlyOnce("sync");
        assertThat(site.shared.history()).isEqualTo(FIRST);
        assertThat(site.files).doesNotContainKey("generation");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, STANDBY})
    void shouldTakeTheExchangesIdFromTheSiteThatSendsItRecordsIfItLacksTheFirst(final int id) {
        site = ScriptedSite.stopped(id).store(History.FIRST);
        site.deleted = 5;
        site.peer(1).in(History.FIRST.withExchangeId(8)).agreement = 1L << 32;
        site.peer(2).in(History.FIRST.withExchangeId(7));
        assertThat(site.serve(2).silence(0).run(400).shared.history().lineage().exchangeId()).isZero();

        assertThat(site.append(21).step().shared.history().lineage().exchangeId()).isEqualTo(7);
    }

    @Test
    void shouldVoteInTheStepInWhichItHearsOfAMigrationThatItHasAllRecordsFor() {
        site.serve(1).peer(1).in(moved(FIRST, 1, 0b111, RECORDS));

        assertThat(site.step().calls).endsWith("VOTING", "found");
    }

    @Test
    void shouldStopCallingItselfTheLeaderInTheStepInWhichItLeavesTheLog() {
        site.serve(0).peer(1).proposal = 7;

        assertThat(site.step().beacon().leads()).isFalse();
    }

    @Test
    void shouldAnnounceTheEndOfItsLogOnlyWhileThatIsOpen() {
        assertThat(site.start().beacon().position().logEnd().position()).isZero();
        assertThat(site.step().beacon().position().logEnd().position()).isEqualTo(200);
        assertThat(site.serve(1).append(21).step().beacon().position().logEnd().position()).isEqualTo(210);
    }
}
