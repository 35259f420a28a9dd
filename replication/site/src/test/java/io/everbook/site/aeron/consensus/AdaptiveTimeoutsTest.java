package io.everbook.site.aeron.consensus;

import io.everbook.logging.Log;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.metrics.StatusMetrics;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class AdaptiveTimeoutsTest {
    private static final long MS = 1_000_000;
    private static final long MINUTE = 60_000 * MS;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final AdaptiveTimeouts timeouts = fit(TimerProfile.AUTO);
    private long nowNs = System.currentTimeMillis() * MS;

    @ParameterizedTest
    @CsvSource({"20, 200", "66, 200", "70, 300", "110, 500", "170, 1000", "990, 1000"})
    void shouldWidenAtOnceByAsManyStepsAsTheSilenceOfALivingMemberTakes(final long silentMs, final long limitMs) {
        timeouts.onHeartbeatInterval(silentMs * MS, nowNs);

        assertThat(limitMs()).isEqualTo(limitMs);
    }

    @ParameterizedTest
    @CsvSource({"0, 200, 20", "6, 200, 20", "12, 236, 36", "130, 590, 390", "300, 1100, 900", "2000, 1100, 900"})
    void shouldDeriveSafeTimeoutsFromTheRoundTrip(final long roundTripMs, final long limitMs, final long ballotMs) {
        timeouts.onRoundTrip(2_000 * MS);
        timeouts.onRoundTrip(roundTripMs * MS);

        assertThat(limitMs()).isEqualTo(limitMs);
        assertThat(timeouts.inForce().electionTimeoutNs()).isEqualTo(ballotMs * MS);
        assertThat(TimerProfile.maxPauseNs(timeouts.inForce())).isGreaterThanOrEqualTo(TimerProfile.LAN.maxPauseNs());
        assertThat(figures()).containsEntry(AdaptiveTimeouts.FOUND, 200L);
    }

    @Test
    void shouldNotTakeOneRetransmissionOverALongLinkForAPause() {
        timeouts.onRoundTrip(70 * MS);
        timeouts.onHeartbeatInterval(120 * MS, nowNs);
        assertThat(limitMs()).isEqualTo(410);

        timeouts.onHeartbeatInterval(150 * MS, nowNs);
        assertThat(limitMs()).isEqualTo(510);
    }

    @Test
    void shouldSayOnceWhatItWidensAndWhy() {
        timeouts.onHeartbeatInterval(110 * MS, nowNs);
        timeouts.onHeartbeatInterval(105 * MS, nowNs);

        assertThat(said.toString().lines()).singleElement().asString().startsWith("WARN ").endsWith(
            "Z a live member sent no heartbeat for 110 ms: the heartbeat timeout is now 500 ms (was 200 ms)");
    }

    @Test
    void shouldGoBackAfterACalmTimeAndWaitTwiceAsLongAfterARelapse() {
        timeouts.onHeartbeatInterval(80 * MS, nowNs);
        assertThat(minutesUntil(200)).isEqualTo(1);
        timeouts.onHeartbeatInterval(80 * MS, nowNs);
        assertThat(minutesUntil(200)).isEqualTo(2);
        nowNs += 3 * MINUTE;
        timeouts.onHeartbeatInterval(80 * MS, nowNs);
        assertThat(minutesUntil(200)).isEqualTo(1);
    }

    @Test
    void shouldStayWideWhileSilencesAskForIt() {
        timeouts.onHeartbeatInterval(80 * MS, nowNs);
        for (int minute = 0; minute < 10; minute++) {
            nowNs += MINUTE;
            timeouts.onHeartbeatInterval(70 * MS, nowNs);
            timeouts.onTime(nowNs);
            assertThat(limitMs()).isEqualTo(300);
        }
    }

    @Test
    void shouldTakeWhatAPeerFoundAndNotTellItAsItsOwn() {
        timeouts.onPeerLimit(500);

        assertThat(limitMs()).isEqualTo(500);
        assertThat(figures()).containsEntry("silenceLimitMs", 500L).containsEntry("promisedGapMs", 1_080L)
            .containsEntry(AdaptiveTimeouts.FOUND, 200L);
        timeouts.onPeerLimit(200);
        assertThat(limitMs()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"LAN, 200", "METRO, 300", "WAN, 1000"})
    void shouldKeepTheLimitsOfAFixedProfile(final TimerProfile profile, final long limitMs) {
        final AdaptiveTimeouts fixed = fit(profile);
        fixed.onHeartbeatInterval(limitMs * MS, nowNs);
        fixed.onPeerLimit(1_000);
        fixed.onRoundTrip(100 * MS);

        assertThat(fixed.inForce().heartbeatTimeoutNs()).isEqualTo(limitMs * MS);
        assertThat(said.toString()).isEmpty();
    }

    private Map<String, Long> figures() {
        final StatusMetrics metrics = new StatusMetrics();
        timeouts.addTo(metrics);
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        return StatusMetrics.decode(message, 0, metrics.encode(message, 0));
    }

    private AdaptiveTimeouts fit(final TimerProfile profile) {
        return new AdaptiveTimeouts(SiteTimers.of(profile, Map.of()), Log.to(new PrintStream(said)));
    }

    private long minutesUntil(final long limitMs) {
        for (int minutes = 1; minutes < 100; minutes++) {
            nowNs += MINUTE;
            timeouts.onTime(nowNs);
            if (limitMs() == limitMs) {
                return minutes;
            }
        }
        return -1;
    }

    private long limitMs() {
        return timeouts.inForce().heartbeatTimeoutNs() / MS;
    }
}
