package io.everbook.site.protocol;

import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.function.Consumer;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.at;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

/** How a site notices that it may have lost data, and when that stops to matter. */
class DiskTrustTest {
    private static final History MOVED = moved(FIRST, 1, 0b111, RECORDS);

    private ScriptedSite site = ScriptedSite.stopped(0);

    @ParameterizedTest
    @CsvSource({"'', false, false, INTACT", "'', true, false, COPIED", "'', false, true, POWER_CUT",
        "'', true, true, LOST", "COPIED, true, false, COPIED", "POWER_CUT, true, false, LOST",
        "LOST, false, false, LOST", "a boot id, false, false, POWER_CUT"})
    void shouldKeepWhatItsDirectoryRevealsAcrossARestart(
        final String stored, final boolean isCopy, final boolean hadPowerCut, final Trust trust) {
        site.files.put("incomplete", stored);
        site.isCopy = isCopy;
        site.hasLostUnsyncedLog = hadPowerCut;
        assertThat(site.start().trust()).isEqualTo(trust);
        assertThat(site.isCopy).isFalse();

        site.hasLostUnsyncedLog = false;
        assertThat(site.start().trust()).isEqualTo(trust);
    }

    @Test
    void shouldNoticeDamageThatTheLogReportsWhenItOpens() {
        site.start().files.put("incomplete", "COPIED");

        assertThat(site.step().trust()).isEqualTo(Trust.COPIED);
    }

    @Test
    void shouldNoticeThatTheLogOfALaterGenerationIsMissing() {
        site.store(MOVED).hasLog = false;
        assertThat(site.with(each -> each.logGeneration = 0).start().trust()).as("its first start")
            .isEqualTo(Trust.INTACT);
        assertThat(site.start().trust()).as("it has not voted yet").isEqualTo(Trust.INTACT);
        assertThat(site.with(each -> each.logGeneration = 0).start().trust()).isEqualTo(Trust.LOST);

        site = ScriptedSite.stopped(0).store(MOVED).appendStart();
        assertThat(site.start().trust()).isEqualTo(Trust.INTACT);
        assertThat(site.with(each -> each.hasLog = false).start().trust()).isEqualTo(Trust.LOST);
        assertThat(ScriptedSite.empty(0).store(MOVED).start().trust()).isEqualTo(Trust.LOST);
        assertThat(ScriptedSite.empty(STANDBY).store(MOVED).start().trust()).isEqualTo(Trust.INTACT);
    }

    @Test
    void shouldTakeAnEmptyDirectoryForALossIfAnySiteShowsAHistory() {
        assertThat(trustOfEmptyMember(1, peer -> { })).isEqualTo(Trust.INTACT);
        assertThat(trustOfEmptyMember(1, peer -> peer.isNew = false)).isEqualTo(Trust.LOST);
        assertThat(trustOfEmptyMember(1, peer -> peer.holds(5))).isEqualTo(Trust.LOST);
        assertThat(trustOfEmptyMember(STANDBY, peer -> peer.isNew = false)).isEqualTo(Trust.INTACT);
        assertThat(trustOfEmptyMember(STANDBY, peer -> peer.holds(5))).isEqualTo(Trust.LOST);
        assertThat(trustOfEmptyMember(STANDBY, peer -> peer.with(Trust.LOST))).isEqualTo(Trust.LOST);
        assertThat(trustOfEmptyMember(STANDBY, peer -> peer.in(MOVED))).isEqualTo(Trust.LOST);
    }

    @Test
    void shouldTakeRecordsWithoutALogForALossOnlyOnAMember() {
        assertThat(site.with(each -> each.hasLog = false).start().step().trust()).isEqualTo(Trust.LOST);
        assertThat(ScriptedSite.stopped(STANDBY).start().step().trust()).isEqualTo(Trust.INTACT);
    }

    @Test
    void shouldStoreItsLossBeforeItCopiesTheLeadersLog() {
        site.isSeeding = true;

        assertThat(site.start().step().files).containsEntry("incomplete", "LOST");
    }

    @Test
    void shouldTrustAStandbyAgainWhenItHasCaughtUpWithALeader() {
        site = ScriptedSite.stopped(STANDBY).with(each -> each.isCopy = true);
        site.peer(1).leads().holds(RECORDS + 1);
        assertThat(site.start().run(300).trust()).isEqualTo(Trust.COPIED);

        assertThat(site.append(RECORDS + 1).step().trust()).isEqualTo(Trust.INTACT);
        assertThat(site.files).doesNotContainKey("incomplete");
    }

    @Test
    void shouldNotTrustAStandbyThatHasForgottenItsOwnPromotion() {
        final History promoted = promoted(FIRST, STANDBY, 0b1011, RECORDS, 7);

        assertThat(trustAfterAdoption(STANDBY, promoted)).isEqualTo(Trust.LOST);
        assertThat(trustAfterAdoption(STANDBY, moved(promoted, 1, 0b1011, RECORDS + 5))).isEqualTo(Trust.LOST);
        assertThat(trustAfterAdoption(STANDBY, moved(FIRST, 1, 0b1011, RECORDS))).isEqualTo(Trust.INTACT);
        assertThat(trustAfterAdoption(STANDBY, promoted(FIRST, 1, 0b11, RECORDS, 7))).isEqualTo(Trust.INTACT);
        assertThat(trustAfterAdoption(0, promoted)).isEqualTo(Trust.INTACT);
    }

    @ParameterizedTest
    @CsvSource({"POWER_CUT, 0, INTACT", "COPIED, 0, COPIED", "LOST, 6, LOST", "LOST, 7, INTACT"})
    void shouldTrustAMemberThatCannotHaveVotedInTheNewGeneration(
        final Trust before, final long proposal, final Trust after) {
        site.files.put("incomplete", before.name());
        site.peer(1).proposal = proposal;
        site.start().step().peer(1).proposal = 0;
        site.step().peer(1).in(promoted(FIRST, 1, 0b111, RECORDS, 7));

        assertThat(site.step().generation()).isEqualTo(33);
        assertThat(site.trust()).isEqualTo(after);
    }

    @Test
    void shouldRememberWhoseConsentWasStillSetInService() {
        site.acceptsLostTail = true;
        site.peer(1).acceptsLostTail = true;
        site.peer(2).with(Trust.LOST).acceptsLostTail = true;
        assertThat(spent(site.start().step())).isZero();
        assertThat(spent(site.elect(1).step())).isEqualTo(0b011);
        assertThat(spent(site.elect(Beacon.NONE).start().step())).isEqualTo(0b011);

        site.peer(1).acceptsLostTail = false;
        assertThat(spent(site.step())).isEqualTo(0b001);
        site.acceptsLostTail = false;
        assertThat(site.start().step().files).doesNotContainKey("lost-tail-spent");
    }

    @ParameterizedTest
    @CsvSource({"1, 200, INTACT", "1, 201, COPIED", "3, 201, COPIED"})
    void shouldNoticeThatItsLogEndsBeforeWhatASiteRemembers(final int witness, final long position, final Trust trust) {
        site.peer(witness).remembered = Map.of(0, at(position), 2, at(900));

        assertThat(site.start().step().trust()).isEqualTo(trust);
    }

    @ParameterizedTest
    @CsvSource({"2, INTACT", "3, INTACT", "1, COPIED"})
    void shouldNoticeThatALongLogEndsInAnEarlierTermThanASiteRemembers(final long term, final Trust trust) {
        site.term = term;
        site.peer(1).remembered = Map.of(0, new LogPosition(2, 50));

        assertThat(site.start().step().trust()).isEqualTo(trust);
    }

    @Test
    void shouldNotLetALongTailAddToWhatTheOthersHaveCovered() {
        site.peer(1).remembered = Map.of(0, new LogPosition(2, 50));
        site.hearing(2, STANDBY).start().elect(1).msUntil(State.VOTING);

        assertThat(site.elect(Beacon.NONE).start().step().trust()).isEqualTo(Trust.INTACT);
        site.peer(1).remembered = Map.of(0, new LogPosition(2, 51));
        assertThat(site.start().step().trust()).isEqualTo(Trust.COPIED);
    }

    @Test
    void shouldStoreTermsSoThatOlderBuildsReadThePositions() {
        site.files.put("positions", "generation=0 chain=0 positions:\ncovered=0\n1=100\n2=110");
        site.peer(1).commitPosition = 120;
        site.peer(1).term = 3;
        site.start().step().peer(1).term = 0;
        site.peer(1).commitPosition = 130;
        site.step().protocol.onStop();

        assertThat(site.start().beacon().remembered()).isEqualTo(Map.of(1, new LogPosition(3, 130), 2, at(110)));
        assertThat(site.files.get("positions").lines().filter(line -> line.matches("\\d+=\\d+")))
            .containsExactly("1=130", "2=110");
    }

    @Test
    void shouldNotFoundALogThatASiteRemembersItHavingHad() {
        site.serve(1).elect(Beacon.NONE).peer(1).in(MOVED).remembered = Map.of(0, at(1));

        assertThat(site.step().state()).isEqualTo(State.WAITING);
        assertThat(site.trust()).isEqualTo(Trust.LOST);
    }

    @Test
    void shouldNotCountALossAgainThatTheOthersHaveCovered() {
        site.peer(1).remembered = Map.of(0, at(300));
        site.peer(2).commitPosition = 400;
        site.peer(1).commitPosition = 400;
        assertThat(site.start().elect(1).step().state()).isEqualTo(State.VOTING);

        site.hearing(STANDBY).elect(Beacon.NONE).peer(1).remembered = Map.of(0, at(400));
        assertThat(site.start().step().trust()).isEqualTo(Trust.INTACT);
        site.peer(1).remembered = Map.of(0, at(401));
        assertThat(site.start().step().trust()).isEqualTo(Trust.COPIED);
    }

    @Test
    void shouldCoverNothingForAMemberThatWasIntact() {
        site.peer(1).commitPosition = 400;
        site.serve(1).elect(Beacon.NONE).peer(1).remembered = Map.of(0, at(300));

        assertThat(site.start().step().trust()).isEqualTo(Trust.COPIED);
    }

    @Test
    void shouldRememberTheHighestPositionsOfThisGenerationOnly() {
        site.commitPosition = 150;
        site.peer(1).commitPosition = 300;
        site.serve(1).peer(1).commitPosition = 200;
        assertThat(site.run(200).beacon().remembered()).isEqualTo(Map.of(0, at(150), 1, at(300)));

        site.commitPosition = 0;
        site.elect(Beacon.NONE).peer(2).in(MOVED);
        assertThat(site.run(200).beacon().remembered()).isEmpty();
        assertThat(site.start().beacon().remembered()).isEmpty();
    }

    @Test
    void shouldStoreAPositionWhenItIsNewWhenItsMemberIsAwayAndOnceAMinute() {
        site.peer(1).leads().commitPosition = 100;
        assertThat(msUntilStored(site.start())).isEqualTo(1_000);

        site.peer(1).commitPosition = 110;
        assertThat(msUntilStored(site)).isEqualTo(60_000);
        assertThat(site.jump(60_000).took("write positions")).as("nothing has changed").isFalse();

        site.start().peer(1).commitPosition = 120;
        assertThat(msUntilStored(site.run(3_000).silence(1))).isEqualTo(1_000);
        site.commitPosition = 50;
        assertThat(msUntilStored(site)).isEqualTo(1_000);
        site.commitPosition = 60;
        assertThat(site.run(5_000).took("write positions")).as("the absent member's position is stored").isFalse();

        site.protocol.onStop();
        assertThat(site.start().beacon().remembered()).isEqualTo(Map.of(0, at(60), 1, at(120)));
    }

    private static long msUntilStored(final ScriptedSite site) {
        site.calls.clear();
        return site.msUntil(() -> site.took("write positions"));
    }

    private static int spent(final ScriptedSite site) {
        return site.beacon().recovery().spent();
    }

    private static Trust trustOfEmptyMember(final int id, final Consumer<ScriptedPeer> peer) {
        return ScriptedSite.empty(0).with(site -> peer.accept(site.peer(id))).start().step().trust();
    }

    private static Trust trustAfterAdoption(final int id, final History next) {
        final ScriptedSite site = ScriptedSite.stopped(id).serve(1).elect(Beacon.NONE);
        site.peer(1).in(next);
        assertThat(site.step().generation()).isEqualTo(next.number());
        return site.trust();
    }
}
