package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteTimers;
import io.everbook.site.state.Roster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class NominationTest {
    private static final long MS = 1_000_000;
    private static final long BALLOT = 20 * MS;
    private static final SiteTimers TIMERS = new SiteConfig().timers();
    private static final String MEMBERS = "0,alpha,10.0.0.1:1,10.0.0.1:2,10.0.0.1:3,10.0.0.1:4,10.0.0.1:5,10.0.0.1:6;"
        + "1,beta,10.0.0.2:1,10.0.0.2:2,10.0.0.2:3,10.0.0.2:4,10.0.0.2:5,10.0.0.2:6;"
        + "2,gamma,10.0.0.3:1,10.0.0.3:2,10.0.0.3:3,10.0.0.3:4,10.0.0.3:5,10.0.0.3:6";

    private final long startNs = System.nanoTime();

    @ParameterizedTest
    @CsvSource({
        "0, 1, 0", "0, 2, 1", "0, 0, 2",
        "1, 2, 0", "1, 0, 1", "1, 1, 2",
        "2, 0, 0", "2, 1, 1", "2, 2, 2",
        "-1, 0, 0", "-1, 1, 1", "-1, 2, 2"
    })
    void shouldLetTheSiteAfterTheLostLeaderAskFirstAndEachNextOneALittleLater(
        final int lost, final int self, final int ballots) {
        assertThat(waitedMs(nomination(self, lost), self)).isEqualTo(ballots * 20L);
    }

    @Test
    void shouldLeaveAnElectionToTheOthersWhileItIsUnfitAndLongerJustAfterItHasResigned() {
        final Nomination unfit = nomination(1, 0);
        unfit.unfit(true, false);
        final Nomination aside = nomination(1, 0);
        aside.unfit(false, true);
        final Nomination resigned = nomination(1, 0);
        resigned.resign();

        assertThat(waitedMs(aside, 1)).isEqualTo(60);
        assertThat(waitedMs(unfit, 1)).isEqualTo(180);
        assertThat(waitedMs(resigned, 1)).isEqualTo(300);
    }

    @Test
    void shouldWaitOnlyForItsTurnWhileNobodyElseCanWin() {
        final Nomination nomination = nomination(2, 0);
        nomination.unfit(true, false);
        nomination.unopposed(true);

        assertThat(waitedMs(nomination, 2)).isEqualTo(20);
    }

    @Test
    void shouldCountFromTheLeaderThatWasElectedLastWhateverTheLogHasToldYet() {
        final Nomination nomination = nomination(2, 0);
        nomination.elected(1);

        assertThat(waitedMs(nomination, 2)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1", "1, 2"})
    void shouldFollowTheOrderThatTheLostLeaderPublished(final int self, final int ballots) {
        final Nomination nomination = nomination(self, 1);
        nomination.successors(1, List.of(0, 2, 1));
        nomination.successors(0, List.of(2, 1, 0));

        assertThat(waitedMs(nomination, self)).isEqualTo(ballots * 20L);
    }

    @Test
    void shouldFollowTheListedOrderWhenTheLeaderHasWithdrawnItsOwn() {
        final Nomination nomination = nomination(2, 1);
        nomination.successors(1, List.of(0, 2, 1));
        nomination.successors(1, List.of());

        assertThat(waitedMs(nomination, 2)).isZero();
    }

    @Test
    void shouldLetEveryOtherMemberGoBeforeOneWithABacklogExceptAtTheStart() {
        final Nomination successor = nomination(1, 0);
        successor.behind(true);
        assertThat(waitedMs(successor, 1)).isZero();

        successor.elected(0);
        assertThat(waitedMs(successor, 1)).isEqualTo(60);

        successor.behind(false);
        assertThat(waitedMs(successor, 1)).isZero();
    }

    @Test
    void shouldWaitLongerForADistantTarget() {
        final Nomination other = nomination(1, 0);
        other.prefer(2, startNs, TIMERS.atDistance(100));

        assertThat(other.appointed(startNs + 999 * MS, true, BALLOT)).isEqualTo(2);
        assertThat(other.appointed(startNs + 1_000 * MS, true, BALLOT)).isEqualTo(Aeron.NULL_VALUE);
    }

    @Test
    void shouldNotWaitForTheTargetOfASwitchoverThatHasEnded() {
        final Nomination successor = nomination(0, 0);
        successor.prefer(2, startNs, TIMERS);

        successor.elected(2);

        assertThat(successor.appointed(startNs + MS, true, BALLOT)).isEqualTo(Aeron.NULL_VALUE);
    }

    @Test
    void shouldWaitOnlyOneBallotForATargetThatCannotWin() {
        final Nomination other = nomination(1, 0);
        other.prefer(2, startNs, TIMERS);
        other.appointed(startNs, true, BALLOT);

        other.onTargetCannotWin(startNs + BALLOT - 1, BALLOT);
        assertThat(other.appointed(startNs + BALLOT, true, BALLOT)).isEqualTo(2);
        other.onTargetCannotWin(startNs + BALLOT, BALLOT);
        assertThat(other.appointed(startNs + BALLOT, true, BALLOT)).isEqualTo(Aeron.NULL_VALUE);
    }

    @Test
    void shouldWaitAnewInTheNextRound() {
        final Nomination nomination = nomination(2, 0);

        assertThat(waitedMs(nomination, 2)).isEqualTo(20);
        assertThat(nomination.appointed(startNs + 21 * MS, false, BALLOT)).isNotIn(2, Aeron.NULL_VALUE);
        assertThat(nomination.appointed(startNs + 22 * MS, true, BALLOT)).isNotIn(2, Aeron.NULL_VALUE);
    }

    @Test
    void shouldLeaveTheFirstWordInAPlannedMoveToItsTarget() {
        final Nomination target = nomination(2, 0);
        final Nomination other = nomination(1, 0);
        target.prefer(2, startNs, TIMERS);
        other.prefer(2, startNs, TIMERS);

        assertThat(target.appointed(startNs, true, BALLOT)).isEqualTo(2);
        assertThat(other.appointed(startNs, true, BALLOT)).isEqualTo(2);
        assertThat(other.appointed(startNs + 250 * MS, true, BALLOT))
            .as("the target can't ask yet where a third doesn't canvass").isEqualTo(2);
        other.appointed(startNs + 450 * MS, true, BALLOT);
        assertThat(other.appointed(startNs + 450 * MS, true, BALLOT)).isEqualTo(Aeron.NULL_VALUE);
    }

    @Test
    void shouldLetTheTargetOfAPlannedMoveAskWithoutHearingTheOthersAgainAndAgainUnlessItIsHeld() {
        final Nomination target = nomination(2, 0);
        target.prefer(2, startNs, TIMERS);

        assertThat(target.appointed(startNs, false, BALLOT)).isEqualTo(2);
        assertThat(target.appointed(startNs + 450 * MS, false, BALLOT)).isNotIn(2, Aeron.NULL_VALUE);
        target.hold(true);
        assertThat(target.appointed(startNs, true, BALLOT)).isNotIn(2, Aeron.NULL_VALUE);
    }

    @Test
    void shouldLeaveTheFirstElectionOfAGenerationToItsLowestMemberAsLongAsThatMayBeLate() {
        final Nomination second = nomination(1, -1);
        second.founds();

        assertThat(second.appointed(startNs, true, BALLOT)).isZero();
        assertThat(second.appointed(startNs + 999 * MS, true, BALLOT)).isZero();
        assertThat(second.appointed(startNs + 1_000 * MS, true, BALLOT)).isEqualTo(Aeron.NULL_VALUE);
    }

    @Test
    void shouldWaitForNobodyOnceAGenerationHasElected() {
        final Nomination second = nomination(1, -1);
        second.founds();
        second.elected(0);

        assertThat(waitedMs(second, 1)).isZero();
    }

    @Test
    void shouldLeaveRoundsThatFollowEachOtherToChance() {
        final Nomination nomination = nomination(1, 0);

        final long nowNs = System.nanoTime();

        assertThat(nomination.delay(nowNs)).isZero();
        assertThat(IntStream.range(1, 100).mapToDouble(i -> nomination.delay(nowNs + i * MS)).boxed())
            .allMatch(delay -> delay >= 0 && delay < 1).doesNotHaveDuplicates();
        assertThat(nomination.delay(nowNs + 10_000 * MS)).isZero();
    }

    private long waitedMs(final Nomination nomination, final int self) {
        for (long ms = 0; ms < 1_000; ms++) {
            final int appointed = nomination.appointed(startNs + ms * MS, true, BALLOT);
            if (appointed == Aeron.NULL_VALUE || appointed == self) {
                return ms;
            }
        }
        return -1;
    }

    private static Nomination nomination(final int self, final int lost) {
        return new Nomination(new Roster(SiteMember.parseAll(MEMBERS), List.of(), self), TIMERS, () -> lost);
    }
}
