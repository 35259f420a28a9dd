package io.everbook.site.protocol;

import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static io.everbook.site.protocol.ScriptedSite.MS;
import static org.assertj.core.api.Assertions.assertThat;

/** Which time the log follows, and which site counts as wrong. Offsets are in milliseconds from this site's clock. */
class ClocksTest {
    private final ScriptedSite site = ScriptedSite.stopped(0);
    private final long wallNs = site.wallOffsetNs;

    @ParameterizedTest
    @CsvSource({"50, 60, 0, -50, IN_TURN", "51, 60, 51, -51, LAST", "-70, -60, -60, 60, LAST", "-70, 60, 0, 0, IN_TURN",
        "900, 10, 0, -10, IN_TURN"})
    void shouldFollowTheMedianAndStandLastIfItsOwnClockIsFarFromIt(
        final long first, final long second, final long correction, final long ahead, final Ports.Candidacy candidacy) {
        clock(1, first, false);
        clock(2, second, false);
        site.serve(1);

        assertThat(site.correctionNs).isEqualTo(correction * MS);
        assertThat(site.logOffsetNs).isEqualTo(wallNs + correction * MS);
        assertThat(site.shared.clockAheadNs()).isEqualTo(ahead * MS);
        assertThat(site.candidacy).isEqualTo(candidacy);
    }

    @ParameterizedTest
    @CsvSource({"900, false, 0", "900, true, 900", "-900, false, -900", "-900, true, -900"})
    void shouldFollowTheConfirmedOrElseTheEarlierOfTwoClocks(
        final long other, final boolean isConfirmed, final long correction) {
        clock(1, other, isConfirmed);

        assertThat(site.start().step().logOffsetNs).isEqualTo(wallNs + correction * MS);
        assertThat(site.shared.clockAheadNs()).isZero();
    }

    @Test
    void shouldSlewWhileItVotesAndReportTheWorseOfItsTwoClocks() {
        site.serve(1);
        clock(1, 900, false);
        clock(2, 900, false);
        assertThat(site.step().logOffsetNs).isEqualTo(wallNs);
        assertThat(site.correctionNs).isEqualTo(900 * MS);

        site.wallOffsetNs += 880 * MS;
        assertThat(site.step().shared.clockAheadNs()).isEqualTo(-900 * MS);
        site.wallOffsetNs = wallNs + 1_800 * MS;
        assertThat(site.step().shared.clockAheadNs()).as("the machine's if both are equally wrong").isEqualTo(900 * MS);
    }

    @Test
    void shouldLeaveTheLogsClockAloneWithoutPeers() {
        site.start().wallOffsetNs += 900 * MS;

        assertThat(site.run(200).logOffsetNs).isEqualTo(wallNs);
        assertThat(site.shared.clockAheadNs()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "300, 0", "-100, 100", "400, -100"})
    void shouldNotTakeADelayForAnError(final long offset, final long ahead) {
        for (final int id : List.of(1, 2)) {
            clock(id, offset, false);
            site.peer(id).delayNs = 300 * MS;
        }

        assertThat(site.start().step().shared.clockAheadNs()).isEqualTo(ahead * MS);
    }

    @Test
    void shouldNotVoteWithTheTimeOfABeaconWhoseDelayIsUnknown() {
        for (final int id : List.of(1, 2)) {
            clock(id, 0, false);
            site.peer(id).delayNs = 1_400 * MS;
            site.peer(id).echoes = false;
        }
        assertThat(site.start().elect(1).run(200).state()).isEqualTo(State.WAITING);
        assertThat(site.waitingFor).isEqualTo("a measurement of the other sites' clocks");

        site.peer(1).delayNs = 0;
        site.peer(2).delayNs = 0;
        assertThat(site.run(200).state()).isEqualTo(State.VOTING);
        assertThat(site.logOffsetNs).isEqualTo(wallNs);
    }

    @Test
    void shouldCountAClockForFiveSecondsAndOnlyUnderTheSameList() {
        clock(1, 900, false);
        clock(2, 900, false);
        site.serve(1).peer(2).isListed = false;

        assertThat(site.msUntil(() -> site.shared.clockAheadNs() == 0)).isEqualTo(5_000);
    }

    @Test
    void shouldAnnounceItsClockAsConfirmedFromAnAgreementUntilAStep() {
        assertThat(isConfirmed(site.start())).as("alone").isFalse();
        clock(1, 900, false);
        assertThat(isConfirmed(site)).as("contradicted").isFalse();
        clock(1, 10, false);
        assertThat(isConfirmed(site)).isTrue();
        clock(1, -900, false);
        assertThat(isConfirmed(site)).as("the other clock has stepped").isTrue();
        site.wallOffsetNs += 100 * MS;
        assertThat(site.step().beacon().clock()).isEqualTo(new Beacon.Clock(wallNs + 100 * MS, false));
    }

    /** The first beacon can complete a majority, after which the receiver's log clock no longer jumps. */
    @Test
    void shouldAnnounceItsClockInItsFirstBeacon() {
        assertThat(site.start().beacon().clock()).isEqualTo(new Beacon.Clock(wallNs, false));
    }

    @Test
    void shouldDescribeOnlyAClockBeyondTheLimit() {
        assertThat(Clocks.describe(-50 * MS)).isEmpty();
        assertThat(Clocks.describe(-51 * MS)).contains("-51 ms ahead", "the limit is 50 ms");
    }

    private void clock(final int id, final long offsetMs, final boolean isConfirmed) {
        site.peer(id).clock = new Beacon.Clock(wallNs + offsetMs * MS, isConfirmed);
    }

    private static boolean isConfirmed(final ScriptedSite site) {
        return site.run(200).beacon().clock().isConfirmed();
    }
}
