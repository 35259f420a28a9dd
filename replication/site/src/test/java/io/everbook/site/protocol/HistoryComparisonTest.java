package io.everbook.site.protocol;

import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Set;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.MS;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

/** What a site does when it hears of another generation or another exchange. */
class HistoryComparisonTest {
    private static final History FOREIGN = History.FIRST.withExchangeId(0xab);
    private static final History MOVED = moved(FIRST, 1, 0b111, RECORDS);
    private static final History PROMOTED = promoted(FIRST, 1, 0b111, RECORDS, 7);

    private ScriptedSite site = ScriptedSite.stopped(0);

    /** The other generation continues after that sequence. */
    @ParameterizedTest
    @CsvSource({"false, 20, false, STANDBY", "false, 19, false, VOTING", "false, 19, true, SUPERSEDED",
        "true, 20, false, VOTING", "true, 20, true, STANDBY"})
    void shouldGiveUpRecordsOrALeaderOnlyForAGenerationThatServes(
        final boolean hasLeader, final long sequence, final boolean serves, final State state) {
        site.serve(1).elect(hasLeader ? 1 : Beacon.NONE);
        site.peer(STANDBY).in(promoted(FIRST, STANDBY, 0b1000, sequence, 7)).follows(serves ? STANDBY : Beacon.NONE);

        assertThat(site.step().state()).isEqualTo(state);
        assertThat(site.fork.isEmpty()).isEqualTo(state != State.VOTING);
    }

    @Test
    void shouldFollowAPlannedMigrationThatItsLeaderHasNotReportedYet() {
        site.serve(1).peer(2).in(MOVED).follows(Beacon.NONE);

        assertThat(site.step().generation()).isEqualTo(33);
    }

    @Test
    void shouldAdoptTheLatestOfSeveralSuccessors() {
        final History latest = promoted(PROMOTED, 2, 0b110, RECORDS + 5, 9);
        site.peer(1).in(PROMOTED);
        site.peer(2).in(latest);
        site.peer(STANDBY).in(PROMOTED);

        assertThat(site.start().step().events).startsWith("generation=66 members=site1,site2");
    }

    @Test
    void shouldReportAForkOnceAndRememberItWhenTheOtherBranchFallsSilent() {
        site.store(PROMOTED).peer(STANDBY).in(promoted(FIRST, STANDBY, 0b1000, RECORDS, 9));
        site.hearing(1, 2).start().run(500).silence(STANDBY).run(1_000);

        assertThat(site.fork).startsWith("site3 is in generation 35 and this site in 33");
        assertThat(site.calls).containsOnlyOnce("onFork");
        assertThat(site.waitingFor).isEqualTo("an operator to resolve the fork");
        assertThat(site.hearing(STANDBY).step().fork).isEmpty();
    }

    @Test
    void shouldForgetAForkOfASiteThatHasSinceRespondedUnderTheSameList() {
        site.store(PROMOTED).peer(STANDBY).in(promoted(FIRST, STANDBY, 0b1000, RECORDS, 9)).isListed = false;
        assertThat(site.start().step().silence(STANDBY).run(1_000).fork).isNotEmpty();
        assertThat(site.hearing(STANDBY).step().fork).isEmpty();

        site.peer(STANDBY).in(promoted(FIRST, STANDBY, 0b1000, RECORDS, 9)).isListed = false;
        assertThat(site.step().silence(STANDBY).run(1_000).fork).isNotEmpty();

        site.peers.put(site.peer(STANDBY).beacon(), true, 0, 0, site.nowNs - 1_000 * MS);
        assertThat(site.silence(STANDBY).step().fork).as("both arrived at the same time").isEmpty();
    }

    @Test
    void shouldReportAnotherExchangeFirstAndOnlyWhileItResponds() {
        site.store(PROMOTED).peer(2).in(promoted(FIRST, 2, 0b100, RECORDS, 9));
        site.peer(STANDBY).in(FOREIGN);

        assertThat(site.start().step().fork).startsWith("site3 belongs to exchange ab, and this site to exchange 1001");
        assertThat(site.silence(STANDBY).run(400).fork).startsWith("site2 is in generation 34");
    }

    @ParameterizedTest
    @CsvSource({"6, true, VOTING", "8, true, WAITING", "8, false, VOTING"})
    void shouldPauseForABranchThatServesAndWasPromotedLater(
        final long timeNs, final boolean serves, final State state) {
        site.store(PROMOTED).serve(1);
        site.peer(STANDBY).in(promoted(FIRST, STANDBY, 0b1000, RECORDS, timeNs)).follows(serves ? 3 : Beacon.NONE);

        assertThat(site.step().state()).isEqualTo(state);
        assertThat(site.reason.equals("another branch is serving")).isEqualTo(state == State.WAITING);
    }

    @Test
    void shouldPauseForAnyBranchThatServesAfterFiveSecondsWithoutALeader() {
        site.store(PROMOTED).serve(1).elect(Beacon.NONE);
        site.peer(STANDBY).in(promoted(FIRST, STANDBY, 0b1000, RECORDS, 6)).leads();

        assertThat(site.msUntil(State.WAITING)).isEqualTo(5_000);
    }

    @ParameterizedTest
    @CsvSource({"9, VOTING", "10, WAITING"})
    void shouldPauseForAnotherExchangeThatHasAtLeastHalfAsManyRecords(final long records, final State state) {
        site.serve(1).peer(STANDBY).in(FOREIGN).holds(records).leads();

        assertThat(site.step().state()).isEqualTo(state);
    }

    @Test
    void shouldNotStartBesideAnOlderGenerationThatServesUnlessItHasHandedOver() {
        assertThat(forkWithServingParent(PROMOTED)).isNotEmpty();
        assertThat(forkWithServingParent(MOVED)).isEmpty();
        assertThat(forkWithServingParent(promoted(MOVED, 1, 0b111, RECORDS + 5, 7))).isEmpty();
        assertThat(forkWithServingParent(moved(PROMOTED, 1, 0b111, RECORDS + 5))).isNotEmpty();
        assertThat(site.store(PROMOTED).serve(1).with(each -> each.peer(STANDBY).in(FIRST).leads()).step().fork)
            .as("this generation serves too").isEmpty();
    }

    @Test
    void shouldReplaceAnAbandonedGenerationOnlyIfItWasHandedOver() {
        site.store(MOVED).serve(1).peer(2).in(moved(MOVED, 2, 0b111, RECORDS)).follows(Beacon.NONE);
        assertThat(site.step().generation()).isEqualTo(66);

        site = ScriptedSite.stopped(0).store(MOVED).serve(1);
        site.peer(2).in(promoted(MOVED, 2, 0b111, RECORDS, 7)).follows(Beacon.NONE);
        assertThat(site.step().generation()).isEqualTo(33);
    }

    @Test
    void shouldStopVotingForASuccessorThatServesEvenIfItLacksTheAddressOfAMember() {
        site.unknownSites = Set.of(4);
        site.serve(1).elect(Beacon.NONE).peer(1).in(moved(FIRST, 1, 0b10011, RECORDS)).leads();
        assertThat(site.step().state()).as("its own log ends by itself").isEqualTo(State.VOTING);

        site.peer(1).in(promoted(FIRST, 1, 0b10011, RECORDS, 7)).follows(Beacon.NONE);
        assertThat(site.step().state()).isEqualTo(State.VOTING);
        site.peer(1).leads();
        assertThat(site.step().waitingFor).isEqualTo("the list of sites of a later generation");
        assertThat(site.generation()).isZero();
    }

    @Test
    void shouldNotCountTheLeaderBeforeAPromotionAsTheNewGenerations() {
        site.serve(1).elect(Beacon.NONE).peer(2).in(PROMOTED);
        site.step().peer(1).leads();

        assertThat(site.step().fork).startsWith("site1 is in generation 0 and this site in 33");
    }

    private static String forkWithServingParent(final History own) {
        final ScriptedSite site = ScriptedSite.stopped(0).store(own);
        site.peer(STANDBY).in(FIRST).leads();
        return site.start().step().fork;
    }
}
