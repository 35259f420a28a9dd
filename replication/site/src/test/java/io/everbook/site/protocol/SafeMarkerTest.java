package io.everbook.site.protocol;

import io.everbook.api.AwaitSafe;
import io.everbook.api.SetSafety;
import io.everbook.protocol.SafetyLevel;
import io.everbook.site.generation.SafeMarkCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.MS;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.checksum;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static org.assertj.core.api.Assertions.assertThat;

/** When the leader submits a mark, and what sites remember of it. */
class SafeMarkerTest {
    private ScriptedSite site = ScriptedSite.stopped(0).appendHolder(STANDBY);

    /** The record with sequence 23 waits. */
    @ParameterizedTest
    @CsvSource({"STANDBY, 30, 25, 0, 27, 25", "STANDBY, 0, 30, 28, 27, 27", "STANDBY, 30, 30, 30, 23, 23",
        "STANDBY, 30, 30, 30, 22, 0", "STANDBY, 30, 22, 22, 30, 0", "DISK, 24, 26, 28, 0, 26"})
    void shouldMarkWhatAMajorityAndTheHolderHaveSynced(
        final SafetyLevel level, final long own, final long first, final long second, final long holder,
        final long marked) {
        site.listing(0, 1, 2, STANDBY, 4).serve(0).appendCommand(new SetSafety().level(level));
        site.appendCommand(new AwaitSafe()).append(30).synced = own;
        site.peer(1).hasSynced(first);
        site.peer(2).hasSynced(second);
        site.peer(STANDBY).hasSynced(holder);
        site.peer(4).hasSynced(30);

        assertThat(site.step().marks).isEqualTo(marked == 0 ? List.of()
            : List.of(new SafeMarkCommand(0, marked, level == SafetyLevel.DISK ? SafeMarkCommand.DISK_ONLY : STANDBY)));
    }

    @Test
    void shouldTakeTheLowerMiddleOfAnEvenNumberOfMembers() {
        site.firstMembers = List.of(0, 1, 2, 4);
        site.listing(0, 1, 2, STANDBY, 4).serve(0).appendCommand(new AwaitSafe());
        syncAll();
        site.peer(2).synced = 0;
        site.peer(4).synced = 0;

        assertThat(site.step().marks).isEmpty();
    }

    @Test
    void shouldCountOnlyASiteWhoseLastRecordTheLeaderHolds() {
        site.serve(0).appendCommand(new AwaitSafe()).append(30);
        syncAll();

        for (final RecordId last : List.of(new RecordId(31, 0), new RecordId(30, 1), new RecordId(29, 1))) {
            site.peer(STANDBY).last = last;
            assertThat(site.step().marks).as(last.toString()).isEmpty();
        }
        site.deleted = 29;
        assertThat(site.step().marks).as("a record that can no longer be compared").isEmpty();
        site.peer(STANDBY).last = new RecordId(29, 0);
        assertThat(site.step().marks).as("an older build").hasSize(1);
    }

    @Test
    void shouldSyncOnlyWhileItsEngineWaitsForARecordThatItHasNotSynced() {
        assertThat(site.serve(1).took("startSync")).isFalse();
        assertThat(site.appendCommand(new AwaitSafe()).step().took("startSync")).isTrue();

        syncAll();
        assertThat(site.append(30).step().took("startSync")).isFalse();
        assertThat(site.marks).as("a follower").isEmpty();
    }

    @Test
    void shouldRepeatAMarkAfter500MsAndSubmitTheNextAfter20Ms() {
        site.serve(0).appendCommand(new AwaitSafe());
        syncAll();
        assertThat(site.step().jump(499).marks).hasSize(1);
        assertThat(site.jump(1).marks).hasSize(2);

        site.appendMark(site.sequence()).appendCommand(new AwaitSafe());
        syncAll();
        assertThat(site.jump(19).marks).hasSize(2);
        assertThat(site.jump(1).marks).hasSize(3);
    }

    @Test
    void shouldCountTheIntervalOfPeriodicMarksFromTheLastMark() {
        site.serve(0).appendCommand(new SetSafety().intervalNs(3_000 * MS)).run(500).appendMark(site.sequence());
        site.step().append(30);
        syncAll();

        assertThat(site.msUntil(() -> !site.marks.isEmpty())).isEqualTo(3_000);
    }

    @Test
    void shouldMarkNothingDuringAForkOrAHandOver() {
        site.serve(0).appendCommand(new AwaitSafe()).peer(4).in(History.FIRST.withExchangeId(7));
        syncAll();
        assertThat(site.step().marks).isEmpty();

        assertThat(site.appendHandOver(0, 0b111).silence(4).run(1_000).marks).isEmpty();
    }

    @Test
    void shouldMarkOnlyARecordOfItsOwnGeneration() {
        site.appendCommand(new AwaitSafe()).append(30).store(moved(FIRST, 0, 0b111, 30)).serve(0);
        assertThat(site.took("startSync")).isFalse();
        syncAll();
        assertThat(site.appendStart().step().marks).isEmpty();

        syncAll();
        assertThat(site.step().marks).containsExactly(new SafeMarkCommand(32, 31, STANDBY));
    }

    @Test
    void shouldWaitForAHolderThatHasBecomeAMemberUntilItHasTakenPart() {
        site.listing(0, 1, STANDBY).store(moved(FIRST, 0, 0b1011, site.sequence())).appendStart().serve(0);
        site.appendCommand(new AwaitSafe());
        syncAll();
        assertThat(site.run(300).marks).isEmpty();

        site.peer(STANDBY).commitPosition = 1;
        assertThat(site.run(200).marks).hasSize(1);
    }

    @Test
    void shouldNotWaitForAHolderThatHasLeftTheList() {
        site.listing(0, 1, 2).serve(0).appendCommand(new AwaitSafe());
        syncAll();

        assertThat(site.step().marks).hasSize(1);
    }

    @Test
    void shouldAnnounceTheNewestMarkThatItsEngineOrAnotherSiteKnows() {
        assertThat(known(site.serve(1).appendMark(10).step())).isEqualTo(new RecordId(10, checksum(10)));

        site.peer(1).safe = new RecordId(40, 5);
        site.peer(2).safe = new RecordId(40, 0);
        assertThat(known(site.step())).isEqualTo(new RecordId(40, 5));
        assertThat(site.files).as("a member that votes").doesNotContainKey("safe-mark");

        site.elect(Beacon.NONE).peer(STANDBY).in(moved(FIRST, 1, 0b111, 50));
        assertThat(known(site.run(1_000))).as("another generation").isEqualTo(RecordId.NONE);
    }

    @Test
    void shouldStoreAMarkThatItLacksAtOnceAndThenOnceASecond() {
        site = ScriptedSite.stopped(STANDBY).serve(1);
        site.peer(1).safe = new RecordId(RECORDS, checksum(RECORDS));
        assertThat(site.step().took("write safe-mark")).isFalse();

        site.peer(1).safe = new RecordId(30, -5);
        assertThat(site.step().took("write safe-mark")).isTrue();
        site.peer(1).safe = new RecordId(31, -6);
        assertThat(site.msUntil(() -> site.took("write safe-mark"))).isEqualTo(1_000);
        assertThat(site.run(2_000).took("write safe-mark")).isFalse();

        assertThat(known(site.start())).isEqualTo(new RecordId(31, -6));
        site.peer(1).safe = new RecordId(32, -7);
        assertThat(site.step().took("write safe-mark")).isTrue();

        site.responding.clear();
        site.peer(1).in(moved(FIRST, 1, 0b111, 40)).safe = new RecordId(41, 0);
        assertThat(site.run(200).took("write safe-mark")).as("the first of a generation").isTrue();
    }

    @ParameterizedTest
    @CsvSource({"generation=0 chain=0 sequence=30, 30", "generation=32 chain=0 sequence=30, 0",
        "generation=0 chain=a sequence=30, 0"})
    void shouldReadTheMarkOfAnOlderBuildIfItBelongsToThisGeneration(final String text, final long sequence) {
        site.files.put("safe-mark", text);

        assertThat(known(site.start())).isEqualTo(new RecordId(sequence, 0));
    }

    @Test
    void shouldAnnounceOnlyAMarkThatIsInItsJournalAndKeepItsChecksum() {
        site.serve(1).appendMark(21).unjournaled = 2;
        assertThat(known(site.step())).isEqualTo(RecordId.NONE);
        site.unjournaled = 1;
        assertThat(known(site.step())).isEqualTo(new RecordId(21, checksum(21)));

        site.unjournaled = 0;
        site.deleted = 21;
        assertThat(known(site.step()).checksum()).isEqualTo(checksum(21));
    }

    @Test
    void shouldSeeEachChangeOfTheEngineWithTheRecordThatMakesIt() {
        final SafeMarkState state = site.start().shared.safeMark();
        site.appendCommand(new SetSafety().level(SafetyLevel.DISK));
        assertThat(state.level()).isEqualTo(SafetyLevel.DISK);

        site.appendCommand(new SetSafety().intervalNs(300 * MS)).appendCommand(new SetSafety().intervalNs(500 * MS));
        assertThat(state.awaited(400 * MS)).isZero();

        site.appendMark(site.sequence());
        assertThat(state.awaited(500 * MS)).isZero();
        site.append(site.sequence() + 1);
        assertThat(state.awaited(500 * MS)).isPositive();
        assertThat(site.appendCommand(new AwaitSafe()).sequence()).isEqualTo(state.awaited(0));
    }

    private void syncAll() {
        site.synced = site.sequence();
        site.responding.values().forEach(peer -> peer.hasSynced(site.sequence()));
    }

    private static RecordId known(final ScriptedSite site) {
        return site.beacon().position().safe();
    }
}
