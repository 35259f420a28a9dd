package io.everbook.site;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class TimerProfileTest {
    private static final long MS = 1_000_000;

    @ParameterizedTest
    @EnumSource(names = "AUTO", mode = EnumSource.Mode.EXCLUDE)
    void shouldLeaveRoomForALostHeartbeatAndARoundTripBeforeALeaderIsVotedOut(final TimerProfile profile) {
        final SiteTimers timers = SiteTimers.of(profile, Map.of());

        assertThat(profile.maxPauseNs() + profile.maxRoundTripNs() + 2 * timers.heartbeatIntervalNs())
            .isEqualTo(timers.heartbeatTimeoutNs());
        assertThat(profile.maxPauseNs()).isGreaterThan(timers.heartbeatTimeoutNs() / 2);
        assertThat(timers.electionTimeoutNs()).isGreaterThanOrEqualTo(3 * profile.maxRoundTripNs());
        assertThat(timers.imageLivenessNs()).isBetween(timers.heartbeatTimeoutNs(), 3 * timers.heartbeatTimeoutNs());
    }

    @ParameterizedTest
    @CsvSource({
        "1, 100, LAN",
        "6, 163, LAN",
        "7, 100, METRO",
        "1, 200, METRO",
        "90, 10, WAN",
        "5, 700, WAN",
        "200, 10, AUTO",
        "301, 10, ",
        "1, 1000, "
    })
    void shouldNameTheFastestProfileThatIsSafe(final long roundTripMs, final long pauseMs, final TimerProfile safe) {
        assertThat(TimerProfile.safeFor(roundTripMs * MS, pauseMs * MS)).isEqualTo(safe);
    }

    @ParameterizedTest
    @CsvSource({"LAN, 335", "METRO, 500", "WAN, 1750", "AUTO, 335"})
    void shouldPromiseTheGapOfAKilledLeader(final TimerProfile profile, final long gapMs) {
        assertThat(SiteTimers.of(profile, Map.of()).gapNs()).isEqualTo(gapMs * MS);
    }

    @Test
    void shouldAgreeByDefaultWithSitesThatKnowNoOtherProfileThanLan() {
        assertThat(SiteTimers.of(Map.of()).canonical())
            .isEqualTo(SiteTimers.of(TimerProfile.LAN, Map.of()).canonical())
            .contains("timers.heartbeatTimeout=200\n", "timers.imageLiveness=400\n");
    }

    @Test
    void shouldFitByDefaultFromLanToWan() {
        final SiteTimers wan = SiteTimers.of(TimerProfile.WAN, Map.of());
        final SiteTimers widest = SiteTimers.of(Map.of()).widest();

        assertThat(widest.heartbeatTimeoutNs()).isEqualTo(wan.heartbeatTimeoutNs());
        assertThat(widest.electionTimeoutNs()).isEqualTo(wan.electionTimeoutNs());
        assertThat(SiteTimers.of(Map.of()).imageLivenessNs()).isEqualTo(wan.imageLivenessNs());
        assertThat(SiteTimers.of(Map.of("heartbeatTimeout", 5_000L, "canvassTimeout", 10_000L)).widened(2)
            .heartbeatTimeoutNs()).isEqualTo(5_000 * MS);
    }

    @Test
    void shouldTakeSingleTimersInPlaceOfTheProfiles() {
        final SiteTimers timers = SiteTimers.of(TimerProfile.METRO, Map.of("electionTimeout", 90L));

        assertThat(timers.electionTimeoutNs()).isEqualTo(90 * MS);
        assertThat(timers.heartbeatTimeoutNs()).isEqualTo(300 * MS);
        assertThat(TimerProfile.maxRoundTripNs(timers)).isEqualTo(30 * MS);
    }
}
